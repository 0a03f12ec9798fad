import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { runAct } from '../helpers/act.js';
import { command } from '../helpers/command.js';
import { type ActionEvent, plainEvent } from '../helpers/events.js';
import { UnreachableFleet } from '../helpers/unreachable-fleet.js';
import { ROOT, Workstation } from '../helpers/workstation.js';
import { createFleet, type Fleet, type FleetOptions } from '../test-fleet/fleet.js';

const ACTION = 'octo/fleet-role@v1';
export const INVENTORY = 'ansible/inventory.yml';

/** A user before `init`: a running fleet, its inventory on GitHub and in a clone, and an installed fleet-role. */
export class NewUser {
  readonly fleet: Fleet;
  readonly origin: UnreachableFleet;
  readonly workstation: Workstation;

  private constructor(fleet: Fleet, origin: UnreachableFleet, workstation: Workstation) {
    this.fleet = fleet;
    this.origin = origin;
    this.workstation = workstation;
  }

  static async create(options: FleetOptions): Promise<NewUser> {
    const fleet = await createFleet(options);
    const [origin, user] = [await UnreachableFleet.create(), await Workstation.create()];
    await user.install(await user.pack());
    const knownHosts = await user.write('../.ssh/known_hosts', await fleet.knownHosts());
    await user.write('../.ssh/config', `IdentityFile ${fleet.privateKeyFile}\nUserKnownHostsFile ${knownHosts}\n`);
    await user.write('../.gitconfig', '[user]\nname = test\nemail = test@example.org\n');
    await user.write('../bin/gh', await readFile(join(ROOT, 'test/cli/init/gh.sh'), 'utf8'), 0o700);
    await user.commit({ [INVENTORY]: fleet.inventory() });
    await user.git('remote', 'add', 'origin', 'git@github.com:octo/fleet.git');
    await user.git('config', `url.${origin.repository.dir}.insteadOf`, 'git@github.com:octo/fleet.git');
    await user.git('push', '--quiet', 'origin', 'main');
    return new NewUser(fleet, origin, user);
  }

  async close(): Promise<void> {
    await Promise.all([this.fleet.close(), this.origin.close(), this.workstation.close()]);
  }

  /** ssh would look for its configuration in the account's real home directory. */
  get sshConfig(): readonly string[] {
    return ['--ssh-config', join(this.workstation.home, '.ssh/config')];
  }

  get init(): readonly string[] {
    return [
      'init',
      '--yes',
      '--observe',
      '--comment',
      '--runs-on',
      'fleet-host',
      '--action',
      ACTION,
      ...this.sshConfig,
    ];
  }

  /** Runs the indented lines of init's output in a shell. `answer` is typed at a prompt for a secret. */
  async paste(printed: string, answer = ''): Promise<void> {
    const { home, repository } = this.workstation;
    const script = printed
      .split('\n')
      .filter((line) => line.startsWith('  '))
      .map((line) => line.replace(/^ *gh secret set [^<]*$/, `echo '${answer}' | $&`));
    const environment = ['-i', `HOME=${home}`, `PATH=${home}/bin:${process.env.PATH}`];
    await command('env', [...environment, 'sh', '-ec', script.join('\n')], { cwd: repository, timeout: 300_000 });
  }

  /** What the stand-in for gh has stored under this name. */
  async stored(name: string): Promise<string> {
    return (await readFile(join(this.workstation.home, name), 'utf8')).trim();
  }

  /** The manual run that the last `gh workflow run` requested. */
  async dispatched(): Promise<{ event: ActionEvent; inputs: Record<string, string> }> {
    const [branch = '', ...fields] = (await this.stored('dispatch')).split(' -f ');
    const sha = await this.origin.repository.git('rev-parse', branch);
    const inputs = Object.fromEntries(fields.map((field) => field.split('=')));
    return { event: plainEvent('workflow_dispatch', sha, `refs/heads/${branch}`), inputs };
  }

  /** Runs the generated workflow with only the secrets and the variable that the printed commands stored. */
  async workflow(event: ActionEvent, inputs: Record<string, string> = {}): Promise<string> {
    const { code, log } = await runAct(event, {
      checkout: this.workstation.repository,
      action: ACTION,
      origin: this.origin,
      sshServers: this.fleet.cluster.nodes.map(({ address }) => ({ host: address, port: 22 })),
      privateKey: await this.stored('secret.FLEET_SSH_KEY'),
      knownHosts: await this.stored('variable.FLEET_KNOWN_HOSTS'),
      ageKey: await this.stored('secret.FLEET_SOPS_AGE_KEY').catch(() => undefined),
      inputs,
    });
    expect(code, log).toBe(0);
    return log;
  }
}
