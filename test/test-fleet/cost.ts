import type { Fleet } from './fleet.js';

/** What a run has started on the hosts. Unlike a duration, it hardly depends on the machine. */
export interface Cost {
  readonly ssh: number;
  /** Only the stand-in counts these. */
  readonly kubectl: number;
  /** Only the imitated Macs count these. */
  readonly docker: number;
}

const COUNT = `journalctl --sync
journalctl --no-pager -o cat -u ssh | grep -c '^Starting session'
cat /opt/stand-in/starts/kubectl 2>/dev/null | wc -l
cat /mac/var/log/docker-starts 2>/dev/null | wc -l`;

async function totalCost({ machines }: Fleet): Promise<Cost> {
  const counts = await Promise.all([...machines.values()].map(async (each) => (await each.run(COUNT)).split('\n')));
  const sum = (line: number): number => counts.reduce((total, lines) => total + Number(lines[line]), 0);
  return { ssh: sum(0), kubectl: sum(1), docker: sum(2) };
}

/** Counts on the hosts themselves while `work` runs. No machine may restart, and the test must not use kubectl. */
export async function withCost<T>(fleet: Fleet, work: () => Promise<T>): Promise<readonly [T, Cost]> {
  const before = await totalCost(fleet);
  const result = await work();
  const { ssh, kubectl, docker } = await totalCost(fleet);
  return [result, { ssh: ssh - before.ssh, kubectl: kubectl - before.kubectl, docker: docker - before.docker }];
}
