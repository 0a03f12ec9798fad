export interface JoinTarget {
  /** Lower case; an IPv6 address without its brackets. */
  readonly host: string;
  readonly port: number;
}

const IPV4 = /^(?:0*(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$/;
const JOIN_URL = /^https:\/\/(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?\.?)(?::(\d{1,5}))?\/?$/;

/**
 * Parses `https://HOST[:PORT]`. Returns null for anything else, including a URL with a path, query, credentials or
 * whitespace, because k3s would silently ignore the extra parts.
 */
export function parseJoinUrl(text: string): JoinTarget | null {
  const match = JOIN_URL.exec(text);
  if (match === null) return null;
  // k3s defaults to the HTTPS port.
  const port = match[2] === undefined ? 443 : Number(match[2]);
  if (port < 1 || port > 65_535) return null;
  const host = (match[1] as string).toLowerCase().replace(/^\[|\]$/g, '');
  return { host, port };
}

/** Whether the address is valid in a join URL. */
export function isJoinable(address: string): boolean {
  return JOIN_URL.test(formatJoinUrl(address, 443)) && !isMalformedIp(address);
}

/** Whether the text looks like an IP address but is malformed, such as 192.168.1.1222 or 10.0.0.2:22. */
export function isMalformedIp(address: string): boolean {
  if (address.includes(':')) return !URL.canParse(`https://[${address.replace(/%.*/, '')}]`);
  return /^[\d.]+$/.test(address) && !IPV4.test(address);
}

export function isLoopback(address: string): boolean {
  return /^(?:localhost|127\.[\d.]+|::1)$/i.test(address);
}

/** `https://ADDRESS:PORT`, with brackets around an IPv6 address. */
export function formatJoinUrl(address: string, port: number): string {
  return `https://${address.includes(':') ? `[${address}]` : address}:${port}`;
}

/** Compares join URLs, ignoring case, a trailing slash and an explicit default port. */
export function sameJoinUrl(one: string, other: string): boolean {
  const [a, b] = [parseJoinUrl(one), parseJoinUrl(other)];
  return a !== null && b !== null && a.host === b.host && a.port === b.port;
}
