// What the playbook of exadev.github_runner 4.29.5 does on a Compose host. It reaches a volume through a temporary
// container. This stand-in uses the engine's own directory instead, which has the same effect and starts nothing.

import { until } from '../../helpers/command.js';
import type { Machine } from '../machine.js';
import {
  ACTUATOR,
  CONTAINERS,
  collectionFile,
  composeFiles,
  DIRECTORY,
  leaves,
  PROJECT,
  volumePath,
} from './collection-project.js';
import { type Cluster, type Node, type Run, servers } from './tool.js';

const ROLES = volumePath('fleet-role');
const LEASE = 'fleet-regrade';
const LEASE_SECONDS = 3120;
const STABILITY_SECONDS = 900;

const FUNCTIONS = `set -e
cd ${DIRECTORY}
volume() {
  [ -d /var/lib/docker/volumes/${PROJECT}_$1 ] ||
    docker volume create --label com.docker.compose.project=${PROJECT} --label com.docker.compose.volume=$1 ${PROJECT}_$1
}
`;

const writeFile = (path: string, text: string): string => `cat >${path} <<'END_OF_FILE'\n${text}END_OF_FILE\n`;

/** The role that a host is to run. Throws for a host that runs or records another, and for a word that is no role. */
export async function withRole(machine: Machine, declared: Node, recorded = ''): Promise<Node> {
  if (recorded !== '' && recorded !== 'server' && recorded !== 'agent')
    throw new Error(`The role file of ${declared.name} has the unknown role "${recorded}"`);
  const node: Node = declared.isEligible && recorded !== '' ? { ...declared, role: recorded } : declared;
  const names = (await machine.run("docker ps --filter status=running --format '{{.Names}}'")).split('\n');
  const running = (['server', 'agent'] as const).filter((role) => names.includes(CONTAINERS[role]));
  const current = running.length > 0 ? String(running) : recorded;
  if (current && current !== node.role) throw new Error(`${node.name} is to be ${node.role}, but it is ${current}`);
  return node;
}

/** Fills the volumes. The role files of release 2 are copied even if they are empty, and no other file is. */
export function prepareScript({ role, isEligible }: Node): string {
  const entrypoint = `${volumePath('node-files')}/node-entrypoint.sh`;
  return `${FUNCTIONS}chown fleet: . k3s
install -d -o fleet -g fleet -m 700 kubeconfig
for name in role join-url; do
  [ -f fleet-role.d/$name ] && [ ! -e ${ROLES}/$name ] || continue
  volume fleet-role
  install -m 644 fleet-role.d/$name ${ROLES}
done
${isEligible ? `grep -qs . ${ROLES}/role || { volume fleet-role; echo ${role} >${ROLES}/role; }` : ''}
volume node-files
${writeFile(`${entrypoint}.new`, collectionFile('node-entrypoint.sh'))}chmod 755 ${entrypoint}.new
mv ${entrypoint}.new ${entrypoint}
`;
}

/** Builds only the image of the host's role, and only if it is missing. */
export function startScript(cluster: Cluster, node: Node): string {
  const start = `${FUNCTIONS}su fleet -c 'docker compose --profile ${node.role} up -d'\n`;
  const hasActuator = cluster.hasController !== false && (node.role === 'server' || node.isEligible);
  if (!hasActuator)
    return `${start}[ ! -e ${ACTUATOR} ] || { docker rm -f ${PROJECT}-role-actuator-1; rm ${ACTUATOR}; }\n`;
  const files = [...composeFiles(cluster, node), ACTUATOR].map((name) => `-f ${name}`).join(' ');
  return `${start}${writeFile(ACTUATOR, collectionFile(ACTUATOR))}chown fleet: ${ACTUATOR}
su fleet -c 'docker compose ${files} up -d role-actuator'
`;
}

/** Deletes what release 2 has left, unless a container mounts it, even a stopped one. */
const RETIRE_SCRIPT = `${FUNCTIONS}[ -e fleet-role.d ] || [ -e k3s/node-entrypoint.sh ] || exit 0
docker rm -f ${PROJECT}-regrade-1
mounted=$(docker inspect --format '{{range .Mounts}}{{println .Source}}{{end}}' $(docker ps --all --quiet))
for path in $PWD/fleet-role.d $PWD/k3s/node-entrypoint.sh; do
  echo "$mounted" | grep -qxF $path || rm -rf $path
done
`;

async function wouldRecreateServer(machine: Machine): Promise<boolean> {
  const format = '{{if .State.Running}}{{index .Config.Labels "com.docker.compose.config-hash"}}{{end}}';
  const hash = (await machine.try(`docker inspect --type container --format '${format}' ${CONTAINERS.server}`)).stdout;
  if (hash.trim() === '') return false;
  const wanted = await machine.run(`cd ${DIRECTORY} && docker compose --profile server config --hash k3s`);
  return !wanted.includes(hash.trim());
}

const kubectl = (words: string): string => `docker exec -i ${CONTAINERS.server} kubectl ${words}`;

/** Throws unless every other server is Ready and has settled. One that this run has restarted counts as settled. */
async function checkOtherServers(run: Run, node: Node, others: readonly Node[]): Promise<void> {
  const nodes = await run.machineOf(node).run(kubectl('get nodes --no-headers'));
  const window = run.cluster.stabilityWindow ?? STABILITY_SECONDS;
  for (const other of others) {
    const refusal = `The server on ${node.name} is not recreated, because ${other.name}`;
    if (!new RegExp(`^${other.name} +Ready`, 'm').test(nodes)) throw new Error(`${refusal} is not Ready`);
    const script = other.isNative
      ? 'systemctl show --property=ExecMainStartTimestamp --value --timestamp=utc k3s'
      : `docker inspect --format '{{.State.StartedAt}}' ${CONTAINERS.server}`;
    const started = Date.parse((await run.machineOf(other).run(script)).trim());
    if (started < run.startedAt && Date.now() - started < window * 1000)
      throw new Error(`${refusal} has started within the stability window of ${window} seconds`);
  }
}

/** Runs `work` under the collection's Lease. If `work` fails, the Lease is left to expire. */
async function withLease(machine: Machine, work: () => Promise<void>): Promise<void> {
  const read = async () =>
    JSON.parse((await machine.run(kubectl(`get lease ${LEASE} -n kube-system --ignore-not-found -o json`))) || 'null');
  const write = (verb: string, lease: object) => machine.run(kubectl(`${verb} -f -`), JSON.stringify(lease));
  const found = await read();
  const { holderIdentity, renewTime, leaseDurationSeconds } = found?.spec ?? {};
  if (holderIdentity && Date.parse(renewTime) + leaseDurationSeconds * 1000 > Date.now())
    throw new Error(
      `The server on ${machine.name} is not recreated, because ${holderIdentity} holds the Lease ${LEASE}`,
    );
  const now = new Date().toISOString().replace('Z', '000Z');
  const holder = `server-turn/${machine.name}/${Date.now()}`;
  await write(found === null ? 'create' : 'replace', {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name: LEASE, namespace: 'kube-system', resourceVersion: found?.metadata.resourceVersion },
    spec: { holderIdentity: holder, leaseDurationSeconds: LEASE_SECONDS, acquireTime: now, renewTime: now },
  });
  await work();
  const held = await read();
  if (held?.spec.holderIdentity === holder)
    await write('replace', { ...held, spec: { ...held.spec, holderIdentity: '' } });
}

/** A later run on one host. It never changes the host's role, and has rewritten `.env` before it refuses a restart. */
export async function runSite(run: Run, declared: Node): Promise<void> {
  const { cluster } = run;
  const machine = run.machineOf(declared);
  const recorded = (await machine.read(`${ROLES}/role`)) ?? (await machine.read(`${DIRECTORY}/fleet-role.d/role`));
  const node = await withRole(machine, declared, recorded?.trim());
  await machine.provision(leaves(cluster, node));
  await machine.run(prepareScript(node));

  const others = servers(cluster).filter(({ name }) => name !== node.name);
  const start = () => machine.run(startScript(cluster, node));
  if (node.role === 'server' && others.length > 0 && (await wouldRecreateServer(machine))) {
    await checkOtherServers(run, node, others);
    await withLease(machine, async () => {
      await start();
      const isReady = async () => (await machine.try(`sleep 2; ${kubectl('get --raw /readyz')}`)).code === 0;
      await until(`${node.name} is ready again`, isReady, 300_000);
    });
  } else await start();
  await machine.run(RETIRE_SCRIPT);
}
