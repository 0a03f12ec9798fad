/** Keywords, defaults and generic user names. They are shown even as a login, because they are easy to guess. */
const ORDINARY_WORDS = new Set(
  `true false server agent master worker node host cluster order k3s_role k3s_control_node auto etcd sqlite compose native
  bridge local stable latest installed started stopped downloaded uninstalled tailscale headscale_hosted
  headscale_in_cluster root admin user ansible docker default colima fleet github runner rancher kubernetes
  github-runner github-runner-k3s github-runner-k3s-agent ~/.github-runner /var/lib/rancher/k3s`.split(/\s+/),
);

const ORDINARY_FORMS = [
  /^.{0,3}$/s, // Very short text
  /^\d{4,5}$/, // A port
  /^\d{1,3}(?:\.\d{1,3}){3}$/, // An IPv4 address, which the hosts report too
  /^v\d\.\d+(?:\.\d+)?(?:-rc\d+)?(?:[+-]k3s\d+)?$/, // A k3s release
];

/** Whether a decrypted value is too common to be hidden anywhere. */
export function isOrdinary(text: string): boolean {
  return ORDINARY_WORDS.has(text.toLowerCase()) || ORDINARY_FORMS.some((form) => form.test(text));
}
