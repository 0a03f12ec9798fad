import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { runAct } from '../helpers/act.js';
import { command } from '../helpers/command.js';
import type { ActionEvent } from '../helpers/events.js';
import { ACTION, GitHubAccount, TOKEN } from '../helpers/github-account.js';
import type { TestUser } from '../helpers/test-user.js';
import { UnreachableFleet } from '../helpers/unreachable-fleet.js';
import { type Reply, Workstation } from '../helpers/workstation.js';
import { createFleet, type Fleet, type FleetOptions } from '../test-fleet/fleet.js';

export const INVENTORY = 'ansible/inventory.yml';

/** A user before `init`: a running fleet, its inventory on GitHub and in a clone, and an installed fleet-role. */
export class NewUser {
  readonly fleet: Fleet;
  readonly origin: UnreachableFleet;
  readonly workstation: Workstation;
  readonly github: GitHubAccount;

  private constructor(fleet: Fleet, origin: UnreachableFleet, workstation: Workstation, github: GitHubAccount) {
    this.fleet = fleet;
    this.origin = origin;
    this.workstation = workstation;
    this.github = github;
    github.runners.push(['fleet-host']);
    github.runJob = (event, inputs) => this.workflow(event, inputs).then(() => true);
  }

  /** @param account the workstation's user, instead of root. */
  static async create(options: FleetOptions, account?: TestUser): Promise<NewUser> {
    const fleet = await createFleet(options);
    const [origin, user] = [await UnreachableFleet.create(), await Workstation.create()];
    const tarball = await user.pack();
    if (account !== undefined) {
      await user.handOver(account);
      await origin.repository.git('config', 'core.sharedRepository', '0666');
      await command('chmod', ['-R', 'a+rwX', dirname(dirname(origin.repository.dir))]);
    }
    await user.install(tarball);
    const key = await user.write('../.ssh/id_ed25519', await readFile(fleet.privateKeyFile, 'utf8'));
    const knownHosts = await user.write('../.ssh/known_hosts', await fleet.knownHosts());
    await user.write('../.ssh/config', `IdentityFile ${key}\nUserKnownHostsFile ${knownHosts}\n`);
    await user.commit({ [INVENTORY]: fleet.inventory() });
    const github = await GitHubAccount.serve(origin, user);
    await user.logInToGitHub(TOKEN);
    return new NewUser(fleet, origin, user, github);
  }

  async close(): Promise<void> {
    this.github.close();
    await Promise.all([this.fleet.close(), this.origin.close(), this.workstation.close()]);
  }

  /** ssh would look for its configuration in the account's real home directory. */
  get sshConfig(): readonly string[] {
    return ['--ssh-config', join(this.workstation.home, '.ssh/config')];
  }

  /** Runs init on a terminal, and accepts what it suggests. */
  async init(...replies: readonly Reply[]): Promise<string> {
    const words = ['init', '--comment', '--runs-on', 'fleet-host', '--action', ACTION, ...this.sshConfig];
    const { code, output } = await this.workstation.terminal(words, [
      ['Log in', '\r'],
      ['Continue?', '\r'],
      ...replies,
    ]);
    expect(code, output).toBe(0);
    return output;
  }

  /** Runs the generated workflow with only the secrets and the variable that init has stored. */
  async workflow(event: ActionEvent, inputs: Record<string, string> = {}, programs?: string): Promise<string> {
    const { code, log } = await runAct(event, {
      checkout: this.workstation.repository,
      action: ACTION,
      origin: this.origin,
      sshServers: this.fleet.cluster.nodes.map(({ address }) => ({ host: address, port: 22 })),
      privateKey: this.github.secrets.get('FLEET_SSH_KEY'),
      knownHosts: this.github.variables.get('FLEET_KNOWN_HOSTS'),
      secrets: new Map([...this.github.secrets].filter(([name]) => name !== 'FLEET_SSH_KEY')),
      programs,
      inputs,
    });
    expect(code, log).toBe(0);
    return log;
  }
}
