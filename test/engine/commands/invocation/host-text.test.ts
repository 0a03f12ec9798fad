import { writeFileSync } from 'node:fs';
import { Vault } from 'ansible-vault';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { relevantLines } from '#adapters/hosts/probes/logs.js';
import { firstLine, oneLine } from '#adapters/hosts/remote/output.js';
import { rememberSecret } from '#adapters/hosts/remote/redact-secrets.js';
import { OnGitHub } from '../../../docs/on-github.js';
import { adopted, MACS } from '../../../docs/samples/samples.js';
import { propertyRuns } from '../../../helpers/property-runs.js';
import { useRunnerFiles } from '../../../helpers/runner-files.js';
import { crashLoop } from '../../../model/events.js';

const PASSWORD = 'test-vault-password';
const SEED = Number(process.env.FLEET_ROLE_SEED ?? 140);
const VAULT = {
  s3_account: 'Zq7markAbCdEfGh9xYz0QrStUv4711',
  github_runner_cluster_dir: "/Volumes/Qx wombat's  Jz burrow/Kv numbat.",
  backup_password: 'quokkaBilbyDunnartPotoroo',
  mirror_password: 'Wv3 "echidna" Xj8 bandicoot',
};
/** Values of which a host quotes only one word. */
const [IN_FILE, IN_FLAGS, IN_JSON] = ['Xk29fQp1mZ77', 'Tr4vBn8sLe2Qw6', 'Jd5hYc3uPo9Gk1'];
const COMPOUND = {
  registries_config_yaml: `configs:\n  mirror.example.org:\n    auth:\n      password: "${IN_FILE}"\n`,
  backup_flags: `--verbose --account=${IN_FLAGS} --retries 3`,
  backup_login: `{"user":"robot","token":"${IN_JSON}"}`,
};
const TOKEN = 'Hn5remembered0Pq2Lw8Ty';
const RED = '\x1b[31m';
const PLAIN = '\x1b[0m';

/** Each secret, with the text before and after it. */
const SECRETS: readonly (readonly [string, string?, string?])[] = [
  ...Object.values(VAULT).map((value) => [value] as const),
  [TOKEN],
  [IN_FILE],
  [IN_FLAGS],
  [IN_JSON],
  ['Ia7loopItem3Vd0Sx', "item={'name': 'registry', 'password': '", "'}"],
  ['Om2tomlLine8Fh5Ze', 'password = "', '"'],
  ['Ue9aligned4Kb6Wr1', "auth_key    = '", "'"],
  ['Lb6labelled1Mc9Rd', `${RED}token${PLAIN}=`],
  ['Ab3kF7uE/x9Tq+Lm2Vs==', 'https://robot:', '@registry.example.org'],
  ['80417263/Gy4Nf6Bw', '"https://robot:', '@registry.example.org/app@sha256:0a"'],
  ['Pz1/Cu8hDo'.repeat(30), 'https://robot:', '@registry.example.org'],
];

/** Words of exactly this length. */
const filler = (length: number): string => ''.padEnd(length, 'and so on ');

/** Each secret is put across the first cut, across the second, and anywhere. */
const CASES = SECRETS.flatMap((secret) => (['first', 'second', 'any'] as const).map((place) => ({ secret, place })));
/** A report shortens a paragraph with more lines than this. */
const LINES_PER_RUN = 3;

function lineWith({ secret: [secret, before = '', after = ''], place }: (typeof CASES)[number], at: number): string {
  const colourAt = at % secret.length;
  const text = `${before}${RED}${secret.slice(0, colourAt)}${PLAIN}${secret.slice(colourAt)}${after}`;
  const margin = 180 - (at % Math.min(secret.length - 8, 100));
  const [left, right] = { first: [margin, 400], second: [400, margin], any: [at % 450, 300] }[place];
  return `${RED}FATA${PLAIN}[0001] ${filler(left)} ${text} ${filler(right)} the cause`;
}

const READERS = [(line: string) => relevantLines(line, { isK3sLog: true })[0], firstLine, oneLine];
const files = useRunnerFiles();

test("no output has eight characters of a secret in a host's long, coloured line", async () => {
  const session = await adopted(MACS);
  const variables = JSON.stringify({ ...VAULT, ...COMPOUND });
  session.shell('mkdir -p host_vars');
  writeFileSync(session.pathOf('host_vars/mini2.yml'), new Vault({ password: PASSWORD }).encryptSync(variables));
  session.commit();
  rememberSecret('K3S_TOKEN', TOKEN);
  const on = await OnGitHub.of(session);
  const inputs = { 'vault-password': PASSWORD };
  const { GITHUB_OUTPUT = '', GITHUB_STEP_SUMMARY = '' } = process.env;
  await on.push({ inputs });
  session.state = crashLoop(session.state, 'mini2', 'server');

  const positions = fc.array(fc.nat(9999), { minLength: LINES_PER_RUN, maxLength: LINES_PER_RUN });
  const runs = await fc.sample(positions, { seed: SEED, numRuns: propertyRuns(CASES.length / LINES_PER_RUN) });
  for (const [run, numbers] of runs.entries()) {
    const lines = numbers.map((at, index) => lineWith(CASES[(run * LINES_PER_RUN + index) % CASES.length], at));
    const readLog = () => [lines.map((line, index) => READERS[(run + index) % READERS.length](line)).join(' ')];
    const { log } = await on.nightly({ readLog, inputs, env: { GITHUB_OUTPUT, GITHUB_STEP_SUMMARY } });
    const env = { CI: 'true', 'INPUT_VAULT-PASSWORD': PASSWORD };
    const outputs = {
      log: log.replace(/^::add-mask::.*$/gm, ''),
      summary: files.summary,
      outputs: JSON.stringify(files.outputs),
      github: JSON.stringify(on.github.requests),
      terminal: await session.run('status', { readLog, env, exitCode: 1 }),
      json: await session.run('status --json', { readLog, env, exitCode: 1 }),
    };
    for (const [name, output] of Object.entries(outputs)) {
      const text = output.replace(/[\\`]/g, '').replace(/\s+/g, ' ');
      const parts = SECRETS.flatMap(([secret]) => [...secret.replace(/\s+/g, ' ').matchAll(/(?=(.{8}))/g)]);
      expect(
        parts.map(([, part]) => part).filter((part) => text.includes(part)),
        `${name}: ${text}`,
      ).toEqual([]);
      expect(text, name).toMatch(/the cause.*docker.* logs/);
    }
  }
});
