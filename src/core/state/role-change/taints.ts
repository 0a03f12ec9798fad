// Taints are written as for `--node-taint`: KEY=VALUE:EFFECT, or KEY:EFFECT.

/** The keys that belong to the server role instead of the node, as an extended regular expression. */
export const ROLE_KEYS =
  '(node-role\\.kubernetes\\.io/(master|control-plane|etcd)|CriticalAddonsOnly|k3s-controlplane)';

const ROLE_KEY = new RegExp(`^${ROLE_KEYS}([=:]|$)`);

/** Whether a taint or label belongs to the server role. */
export function hasRoleKey(text: string): boolean {
  return ROLE_KEY.test(text);
}

export interface Taint {
  readonly key: string;
  readonly value?: string | undefined;
  readonly effect: string;
}

export function parseTaint(text: string): Taint {
  const [pair = '', effect = ''] = text.split(':');
  const [key = '', value] = pair.split('=');
  return { key, value, effect };
}

export function formatTaint({ key, value, effect }: Taint): string {
  return `${key}${value ? `=${value}` : ''}:${effect}`;
}

/** Kubernetes identifies a taint by its key and effect. */
export function includesTaint(taints: readonly string[] | undefined, taint: string): boolean {
  const { key, effect } = parseTaint(taint);
  return (taints ?? []).map(parseTaint).some((each) => each.key === key && each.effect === effect);
}

/** Separates the server role's `taints` from the others. A kind that has none is undefined. */
export function splitTaints(all: readonly string[]): Record<'taints' | 'otherTaints', readonly string[] | undefined> {
  const { role, other } = Object.groupBy(all, (taint) => (hasRoleKey(taint) ? 'role' : 'other'));
  return { taints: role, otherTaints: other };
}
