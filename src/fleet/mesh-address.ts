/** 100.64.0.0/10 and Tailscale's IPv6 prefix. */
const MESH_ADDRESS = /^(?:100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|fd7a:115c:a1e0:)/;

export function isMeshAddress(address: string): boolean {
  return MESH_ADDRESS.test(address);
}
