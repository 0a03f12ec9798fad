// Finds the paths of other files in a k3s configuration. For example, `kube-apiserver-arg:
// admission-control-config-file=/etc/admission.yaml` names one file, in which `path: /etc/psa.yaml` names another.

import { isNodeSetting } from '../role-change/derive-config.js';
import type { Setting } from './settings-files.js';

/** The endings of the flags that name a file which k3s or one of its components reads. */
const INPUT_FLAG = /(?:file|config|-conf|-endpoint-ca|^tls-sni-cert-key)$/;
/** Flags that look like inputs, but name an output, the main configuration or no file at all. */
const OTHER_FLAG = /^(?:config|write-kubeconfig|log[-_]file|runtime-config)$|profile$/;

/** The keys with which admission, authorization, egress and kubeconfig files refer to other files. */
const NESTED_PATH =
  /\b(?:path|kubeConfigFile|kubeconfig|tokenFile|certificate-authority|client-certificate|client-key|caBundle|clientCert|clientKey)"?:[ \t]*["']?(\/[^\s"',}]+)/g;

/** The flags whose file is a secret, even if its content does not look like one. */
const SECRET_SOURCE = /token|vpn-auth/i;
/** Besides the node settings, the flags whose file differs between machines: the resolver's, keys and certificates. */
const LOCAL_SOURCE = /^(?:resolv-conf$|tls-|(?:peer-)?(?:cert|key)-file$)/;

export interface Reference {
  /** The flag or the file that names the path. */
  readonly source: string;
  readonly path: string;
  /** The content differs between machines, so an existing file is never replaced. */
  readonly isLocal: boolean;
  readonly isSecret: boolean;
}

export function findReferences(settings: readonly Setting[]): readonly Reference[] {
  return settings.flatMap((setting) => setting.values.flatMap((value) => findReferencesInValue(setting, value)));
}

function findReferencesInValue(setting: Setting, text: string): readonly Reference[] {
  // The value of a flag such as kubelet-arg is itself a flag, of that component.
  const flagWithValue = setting.flag.endsWith('-arg') ? text : `${setting.flag}=${text}`;
  const [, source = '', value = ''] = /^-*([^=]+)=(.+)$/.exec(flagWithValue) ?? [];
  const isComponentConfig = source === 'config' && setting.flag !== 'config';
  const namesInput = INPUT_FLAG.test(source) && (isComponentConfig || !OTHER_FLAG.test(source));
  if (!namesInput || /^(?:true|false|\/dev\/null)$/.test(value)) return [];
  // That flag has the form CERTIFICATE,KEY:DOMAINS.
  const paths = source === 'tls-sni-cert-key' ? value.replace(/:.*/, '').split(',') : [value];
  const isLocal = isNodeSetting(setting) || LOCAL_SOURCE.test(source);
  return paths.map((path) => ({ source, path, isLocal, isSecret: SECRET_SOURCE.test(source) }));
}

/** The paths in `text`, which is the content of a referenced file. Comment lines are ignored. */
export function findNestedReferences(text: string, { path: source, isLocal }: Reference): readonly Reference[] {
  return [...text.replace(/^\s*#.*/gm, '').matchAll(NESTED_PATH)].map(([entry, path = '']) => {
    return { source, path, isLocal, isSecret: entry.startsWith('tokenFile') };
  });
}
