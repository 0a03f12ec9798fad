import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { compose } from '#adapters/hosts/compose/runtime.js';
import { asFailure } from '#adapters/hosts/remote/command.js';
import { OVERRIDE } from '#core/fleet/tools/collection-override.js';
import { sketchFleet } from '../helpers/inventory.js';
import { standInImage } from '../helpers/stand-in.js';
import { temporaryFolder } from '../helpers/temporary.js';

// A Compose project on this machine's engine, whose containers only sleep. It is shaped like the collection's.

export const MOUNT = '/etc/github-runner';
const ENTRYPOINT = `# Guards: ${MOUNT}/role and the tombstone.\nexec /k3s 600\n`;

/** An override that gives these mounts to both services, or the second list to the agent. */
export function overrideWith(server: readonly unknown[], volumes = {}, agent = server): object {
  return { services: { k3s: { volumes: server }, 'k3s-agent': { volumes: agent } }, volumes };
}

export const VOLUME_OVERRIDE = overrideWith([`fleet-role:${MOUNT}:ro`], { 'fleet-role': {} });
export const BIND_OVERRIDE = overrideWith([`./fleet-role.d:${MOUNT}:ro`]);

/** `release` is the collection's. `role` is the service that runs, and `variables` are the host's. */
export async function createProject({
  release = 4,
  override = (release === 4 ? VOLUME_OVERRIDE : BIND_OVERRIDE) as object | null,
  isListed = true,
  role = 'server',
  variables = {},
} = {}) {
  const dir = await temporaryFolder('role-directory');
  const name = basename(dir).toLowerCase().replace(/\W/g, '');
  const image = await standInImage();
  const write = (path: string, content: string | object) => {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o755 });
  };
  const common = { image, network_mode: 'none', stop_signal: 'SIGKILL' };
  const node = (each: string, volumes: readonly string[]) => ({
    ...common,
    container_name: `${name}-${each}`,
    profiles: [each],
    entrypoint: ['/bin/sh', '/entrypoint', each],
    volumes: ['./entrypoint:/entrypoint:ro', './k3s:/k3s:ro', ...volumes],
  });
  const provision = (installed: number, listed: object | null) => {
    const published = installed === 4 ? ['k3s-kubeconfig:/var/lib/github-runner-kubeconfig', 'node-files:/files'] : [];
    const services = {
      k3s: node('server', ['k3s-data:/var/lib/rancher/k3s', ...published]),
      'k3s-agent': node('agent', []),
      mirror: { ...common, profiles: ['server'], entrypoint: ['sleep', '600'] },
      prune: { ...common, profiles: ['server', 'agent'], entrypoint: ['sleep', '600'] },
    };
    const volumes = Object.fromEntries(['k3s-data', ...published].map((each) => [each.split(':')[0], {}]));
    write('docker-compose.yml', { services, volumes });
    if (listed !== null) write(OVERRIDE, listed);
    const files = ['docker-compose.yml', ...(isListed && listed ? [OVERRIDE] : [])].map((file) => join(dir, file));
    write('.env', `COMPOSE_FILE=${files.join(':')}\nCOMPOSE_PROJECT_NAME=${name}\nK3S_CONTAINER_NAME=${name}-server\n`);
  };
  write('entrypoint', ENTRYPOINT);
  write('k3s', '#!/bin/sh\nsleep "$1"\n');
  provision(release, override);

  let engine = {};
  const spawn = (script: string) =>
    spawnSync('sh', ['-c', script], { cwd: dir, encoding: 'utf8', env: { ...process.env, ...engine } });
  const sh = (script: string): string => {
    const { status, stdout, stderr } = spawn(script);
    if (status !== 0) throw new Error(`${script}: ${stderr}`);
    return stdout.trim();
  };
  onTestFinished(() => {
    engine = {};
    spawn(`docker rm -fv $(docker ps -aq --filter label=com.docker.compose.project=${name})
      docker volume rm $(docker volume ls -q --filter name=${name}_)`);
    rmSync(dir, { recursive: true });
  });
  sh(`docker compose --profile ${role} up --detach`);

  const [declared] = sketchFleet('commit', { hosts: { n1: { dir, ...variables }, n2: {}, n3: {} } }).clusters[0].hosts;
  const containers = { k3s: `${name}-server`, 'k3s-agent': `${name}-agent` };
  const host = { ...declared, composeProject: name, containers };
  const run = async (script: string) => {
    const { status, stdout, stderr } = spawn(script);
    return { kind: status === 0 ? 'done' : 'exited', code: status, stdout, stderr };
  };
  const own = { host, connection: { run } };
  const observe = () => compose.observe(own);
  const inVolume = (key: string, script: string) =>
    sh(`docker run --rm --network none -v ${name}_${key}:/v -w /v --entrypoint sh ${image} -c '${script}'`);
  return {
    name,
    host,
    sh,
    write,
    provision,
    observe,
    inVolume,
    listKeys: () => compose.listKeys(own),
    execute: async (step: object) =>
      compose.executeStep(own, { host: 'n1', ...step }, await observe(), null).catch(asFailure),
    /** A file as a running container reads it; null if it has none. */
    seen(file: string, by = role) {
      const { status, stdout } = spawn(`docker exec ${name}-${by} cat ${MOUNT}/${file}`);
      return status === 0 ? stdout.trim() : null;
    },
    stopEngine() {
      engine = { DOCKER_HOST: `unix://${dir}/stopped.sock` };
    },
  };
}
