import { execFileSync } from 'node:child_process';
import { renameSync } from 'node:fs';
import { devNull } from 'node:os';
import { describe, expect, onTestFinished, test } from 'vitest';
import { unknown } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import { Session } from '../../docs/session.js';
import { commandBlocks, pastedWords } from '../../helpers/paste.js';
import { validStatus } from '../../helpers/status-schema.js';
import { beforeAdoption, powerOff, reconnect, stop } from '../../model/events.js';
import { machineOf, quiesce, votersOf, withMachine } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';
import { adopted, flat, INVENTORY, MOVE } from './five-hosts.js';

// One circumstance, and what each command says about it.

const COMMANDS = ['status', 'drift', 'apply --dry-run', 'apply'];

function git(session: Session, ...args: readonly string[]): void {
  const identity = ['-c', 'user.name=docs', '-c', 'user.email=docs@example.org'];
  const env = { ...process.env, GIT_CONFIG_GLOBAL: devNull };
  execFileSync('git', [...identity, ...args], { cwd: session.pathOf('.'), env, stdio: 'pipe' });
}

const voters = ({ state }: Session) =>
  votersOf(state, 0)
    .map(({ host }) => host)
    .sort();
/** What an operator could paste from the screen, whether or not the command stands on its own line. */
const offered = (screen: string) => [
  ...[...commandBlocks(screen), ...commandBlocks(screen, 'git')].map((line) => line.trim()),
  ...(flat(screen).match(/"(?:fleet-role|git) [^"]*"/g) ?? []),
];

async function statusOf(session: Session, exitCode: number, hooks = {}) {
  const screen = await session.run('status --json', { exitCode, ...hooks });
  return validStatus(screen.slice(screen.indexOf('\n{'))).clusters[0];
}

async function withCommittedMove(systemd = true): Promise<Session> {
  const session = await adopted(systemd);
  session.edit(MOVE);
  session.commit();
  return session;
}

/** The session continues in a clone from before `work`, whose origin has what `work` commits. */
async function inEarlierClone(session: Session, work: () => Promise<unknown>): Promise<void> {
  git(session, 'clone', '--quiet', '--no-local', '.', '../earlier');
  await work();
  renameSync(session.pathOf('.git'), session.pathOf('../origin.git'));
  renameSync(session.pathOf('../earlier/.git'), session.pathOf('.git'));
  git(session, 'remote', 'set-url', 'origin', session.pathOf('../origin.git'));
  git(session, 'checkout', '--quiet', '.');
}

async function applyMove(session: Session): Promise<void> {
  session.edit(MOVE);
  session.commit();
  await session.run('apply');
}

function cancelAfterStop(session: Session): Promise<string> {
  const inject = ({ action }) => void (action === 'stop-service' && process.emit('SIGINT', 'SIGINT'));
  return session.run('apply', { exitCode: 1, inject });
}

describe('a commit that does not descend from the applied one', () => {
  const SLIPS: Record<string, readonly [(session: Session) => Promise<void>, RegExp]> = {
    'a clone that has not pulled': [(session) => inEarlierClone(session, () => applyMove(session)), /^git pull$/],
    'a clone that has only fetched': [
      async (session) => {
        await inEarlierClone(session, () => applyMove(session));
        git(session, 'fetch');
      },
      /^git pull$/,
    ],
    'an old branch': [
      async (session) => {
        await applyMove(session);
        git(session, 'switch', '--create', 'old', 'HEAD~1');
      },
      /^git switch main$/,
    ],
    'a reset': [
      async (session) => {
        await applyMove(session);
        git(session, 'reset', '--hard', 'HEAD~1');
      },
      /^git merge \w{12}$/,
    ],
    'an amended commit': [
      async (session) => {
        await applyMove(session);
        git(session, 'commit', '--amend', '--message=Move the server role');
      },
      /^git merge --no-edit --strategy=ours \w{12}$/,
    ],
  };

  test.for(Object.entries(SLIPS))('in %s gets one git command, which ends it', async ([, [slip, expected]]) => {
    const session = await adopted();
    await slip(session);
    const screens = [];
    for (const words of [...COMMANDS, 'drain n5']) screens.push(await session.run(words, { exitCode: 'any' }));
    const [command] = offered(screens[0]);
    expect(command).toMatch(expected);
    expect(screens.map(offered)).toEqual(screens.map(() => [command]));
    expect(screens.join()).not.toMatch(/is unhealthy|Promote/);

    git(session, ...pastedWords(command).slice(1));
    await session.run('apply');
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
    expect((await statusOf(session, 0)).situation).toBeUndefined();
  });

  test.for<[string, string[]]>([
    ['a commit of its own', ['commit', '--allow-empty', '--message=Change nothing']],
    ['no upstream', ['switch', '--create', 'topic']],
    ['a detached HEAD', ['switch', '--detach']],
  ])('in a clone with %s is fetched, because git would refuse to pull', async ([, args]) => {
    const session = await adopted();
    await inEarlierClone(session, () => applyMove(session));
    git(session, ...args);
    for (const expected of [/^git fetch$/, /^git merge /]) {
      const [command] = offered(await session.run('status', { exitCode: 1 }));
      expect(command).toMatch(expected);
      git(session, ...pastedWords(command).slice(1));
    }
    await session.run('status');
  });

  test('keeps an edit that undoes the applied move, whichever way the history was rewritten', async () => {
    const session = await adopted();
    session.shell('git tag start; echo one > notes; git add notes; git commit -qm Notes');
    await applyMove(session);
    session.shell('git tag applied');
    const REWRITES = {
      squash: 'git reset -q --soft start; git commit -qm Squashed',
      rebase: `git switch -qc other start; echo '# The fleet' >> inventory.yml; git commit -qam Comment
        git rebase -q other main`,
      amendment: "echo two > other; git add other; git commit -q --amend -m 'Move, and more'",
      'amended edit':
        "git show start:inventory.yml > inventory.yml; echo '#' >> inventory.yml; git commit -qa --amend -m No",
    };
    for (const [name, rewrite] of Object.entries(REWRITES)) {
      session.shell(`git reset -q --hard applied; ${rewrite}
        git checkout -q start inventory.yml; git commit -q --allow-empty -m 'Move back'`);
      const screen = await session.run('apply', { exitCode: 1 });
      const [command] = offered(screen);
      const isMerged = name !== 'amended edit';
      expect(command, name).toMatch(isMerged ? /^git merge / : /^git diff /);
      session.shell(command);
      expect(session.shell('git diff start -- inventory.yml'), name).toBe('');
      const words = isMerged ? 'apply --dry-run' : `apply --dry-run ${/--allow-rollback/.exec(screen)?.[0]}`;
      expect(await session.run(words), name).toContain('Promote n3 to server');
    }
  });

  test('in a clone that cannot pull a squashed commit is applied with the option that it names', async () => {
    const session = await adopted();
    await inEarlierClone(session, async () => {
      await applyMove(session);
      git(session, 'commit', '--amend', '--message=Squashed');
    });
    git(session, 'pull');
    const screen = flat(await session.run('apply', { exitCode: 1 }));
    await session.run(`apply ${/squashed or replaced on purpose, set (\S+) for/.exec(screen)?.[1]}`);
    expect((await statusOf(session, 0)).situation).toBeUndefined();
  });

  test("during another clone's interrupted move comes first, and is told from the last applied commit", async () => {
    const session = await adopted();
    await inEarlierClone(session, async () => {
      session.edit(MOVE);
      session.commit();
      await cancelAfterStop(session);
    });
    const screen = flat(await session.run('status', { exitCode: 1 }));
    expect(screen).toMatch(/Errors - \[rollback\] This clone lacks the commit of an unfinished apply/);
    expect(screen).toMatch(/Last applied commit: \w+ \(the current commit\)/);
  });

  test('leaves the symptoms to --verbose and JSON, and allow-rollback still applies it', async () => {
    const session = await adopted();
    await inEarlierClone(session, () => applyMove(session));
    expect(flat(await session.run('status --verbose', { exitCode: 1 }))).toContain('Symptoms - [role-differs] n3');
    const remedy = { actions: [{ kind: 'git', args: ['pull'] }], fallback: [{ kind: 'apply', allowRollback: true }] };
    expect(await statusOf(session, 1)).toMatchObject({
      situation: 'stale-commit',
      problems: [
        { code: 'rollback', remedy },
        { code: 'role-differs', hosts: ['n3'], symptom: true, remedy },
        { code: 'role-differs', hosts: ['n4'], symptom: true, remedy },
      ],
    });
    await session.run('apply --allow-rollback');
    expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
  });

  test('is only a warning if the hosts match this commit too', async () => {
    const session = await adopted();
    await inEarlierClone(session, async () => {
      git(session, 'commit', '--allow-empty', '--message=Change nothing');
      await session.run('apply');
    });
    for (const words of ['status', 'drift']) expect(offered(await session.run(words))).toEqual(['git pull']);
  });

  test('does not hide a dead server, whose replacement has to wait for the pull', async () => {
    const session = await adopted();
    await inEarlierClone(session, () => applyMove(session));
    session.state = powerOff(session.state, 'n2');
    const [status, drift] = [await session.run('status', { exitCode: 1 }), await session.run('drift', { exitCode: 1 })];
    expect(flat(status)).toMatch(/is unhealthy .* n2 does not answer SSH/);
    expect(drift).toContain('The server n2 is down.');
    expect([status, drift].map(offered)).toEqual([['git pull'], ['git pull']]);
  });
});

describe('a readiness probe that times out', () => {
  const slow = { slow: { machine: 'n3', lasts: Infinity } };

  test('is reported once by every command, and changes nothing', async () => {
    const session = await withCommittedMove(false);
    const { machines } = session.state;
    for (const words of [...COMMANDS, 'apply --yes', 'rejoin n1', 'drain n5', 'restart']) {
      const screen = flat(await session.run(words, { exitCode: 1, ...slow }));
      expect(screen.match(/too slow/g), screen).toHaveLength(1);
      expect(screen).not.toMatch(/Type yes|unhealthy|is down|waived|block\s+a\s+repair|fleet-role rejoin n3/i);
    }
    expect(session.state.machines).toEqual(machines);
    expect(await statusOf(session, 1, slow)).toMatchObject({ situation: 'slow-api', faultTolerance: null });
  });

  test('beside a dead server does not rule out the spare agents', async () => {
    const session = await adopted();
    session.state = powerOff(session.state, 'n2');
    const screen = flat(await session.run('status', { exitCode: 1, ...slow }));
    expect(screen.match(/too slow/g), screen).toHaveLength(1);
    expect(screen).not.toContain('No agent can replace it');
  });

  test('delays an unattended apply, which then promotes before it demotes', async () => {
    const session = await withCommittedMove();
    const screen = await session.run('apply --yes', { slow: { machine: 'n3', lasts: 1 } });
    expect(screen.match(/n\d (?:joined|left) etcd/g)).toEqual(['n4 joined etcd', 'n3 left etcd']);
  });

  test('on every server is no outage while etcd has a leader', async () => {
    const session = await adopted();
    for (const words of COMMANDS) {
      const screen = flat(await session.run(words, { exitCode: 1, isApiSilent: true }));
      expect(screen).toContain('too slow');
      expect(screen).not.toMatch(/quorum|recover|is down/);
    }
  });

  test('does not let a blocked adoption recreate the server', async () => {
    const fleet = fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd: false });
    const session = await Session.start(
      INVENTORY,
      beforeAdoption(fleet, { servers: ['n1', 'n2', 'n3'], agents: ['n4', 'n5'] }),
    );
    onTestFinished(() => session.close());
    const late = unknown('kubectl timed out after 90 seconds');
    const workloads = async () => ({ ...NO_WORKLOADS, runners: late, pods: late, volumes: late });
    const { machines } = session.state;
    // The last of these is a server that really is not ready, but whose container still runs pods.
    for (const ready of [late, { kind: 'known', value: false }]) {
      const distort = (seen: Observation) => ({
        ...seen,
        servers: new Map(seen.servers).set('n1', { ...seen.servers.get('n1'), ready }),
      });
      const screen = await session.run('apply --rollout', { exitCode: 1, distort, workloads });
      expect(screen).not.toMatch(/still drains|Drained/);
      expect(machineOf(session.state, 'n1').server).toBe(machines.n1.server);
    }
  });
});

test('preflight checks that one failed query leaves without evidence are one refusal', async () => {
  const session = await withCommittedMove();
  const late = unknown('kubectl timed out after 90 seconds');
  const workloads = async () => ({ ...NO_WORKLOADS, runners: late, pods: late, volumes: late, budgets: late });
  const screen = flat(await session.run('apply', { exitCode: 1, workloads }));
  expect(screen.match(/timed out/g), screen).toHaveLength(1);
  const json = await session.run('apply --dry-run --json', { exitCode: 1, workloads });
  const [{ commands, remedy }] = JSON.parse(json.slice(json.indexOf('\n{'))).clusters[0].refusals;
  expect(commands).toEqual([{ host: null, command: 'fleet-role apply' }]);
  await session.run(['apply', '--ignore-preflight', remedy.fallback[0].ignorePreflight.join()], { workloads });
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

describe.for([true, false])('an interrupted move (systemd: %s)', (systemd) => {
  /** False if the move has fewer steps. */
  async function cancelAt(session: Session, at: number): Promise<boolean> {
    const inject = (_: unknown, index: number) => void (index === at && process.emit('SIGINT', 'SIGINT'));
    return (await session.run('apply', { exitCode: 'any', inject })).includes('Cancelled');
  }

  test('is named by status and drift, which advise only the apply', { timeout: 300_000 }, async () => {
    let tried = 0;
    for (let step = 0; ; step++) {
      const session = await withCommittedMove(systemd);
      if (!(await cancelAt(session, step))) break;
      tried++;
      for (const words of ['status', 'drift']) {
        const screen = await session.run(words, { exitCode: 'any' });
        expect(flat(screen), `step ${step}`).toContain('The move from n3 to n4 was interrupted.');
        expect(offered(screen), screen).toEqual(['fleet-role apply']);
        expect(screen).not.toMatch(/# on |edit inventory/);
      }
      await session.run('apply');
      expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
    }
    expect(tried).toBeGreaterThan(1);
  });

  test('is not reported as finished by a rejoin of the new server', async () => {
    const session = await withCommittedMove(systemd);
    await cancelAfterStop(session);
    expect(await session.run('rejoin n4')).not.toMatch(/demote n3|n3 +server → agent/i);
    expect(voters(session)).toEqual(['n1', 'n2', 'n3', 'n4']);
  });

  test('that waits for a dead server names the refusal that is shown', async () => {
    const session = await withCommittedMove(systemd);
    await cancelAfterStop(session);
    session.state = powerOff(session.state, 'n2');
    const screen = await session.run('apply --dry-run', { exitCode: 1 });
    expect(screen.match(/\[[a-z-]+\]/g)).toEqual(['[unreachable]', '[unreachable]']);
  });

  test('is undone by a revert and the apply', async () => {
    const session = await withCommittedMove(systemd);
    await cancelAfterStop(session);
    expect(flat(await session.run('drift', { exitCode: 1 }))).toMatch(/stopped on n4. .* promote n4 and demote n3/);
    expect(await session.run('apply --dry-run')).not.toContain('Warnings');
    session.revert();
    for (const words of ['status', 'drift'])
      expect(offered(await session.run(words, { exitCode: 1 }))).toEqual(['fleet-role apply']);
    await session.run('apply');
    await session.run('status');
  });
});

test('a replacement that is reverted while the server is off gets one fix from every command', async () => {
  const session = await adopted();
  session.state = powerOff(session.state, 'n3');
  await session.run('move n3 n4 --lost');
  session.commit();
  await session.run('apply');
  session.revert();
  for (const words of COMMANDS) {
    const screen = await session.run(words, { exitCode: 1 });
    expect(flat(screen)).toContain('The inventory makes n3 a server. If it stays off, revert that edit.');
    expect(offered(screen), screen).toEqual(['fleet-role apply']);
    expect(screen).not.toMatch(/To keep that role|permanently lost|cannot leave etcd/);
  }
  session.revert();
  await session.run('apply');
  await session.run('status');
});

test('status tells an edit that is not committed from one that is not applied', async () => {
  const session = await adopted();
  session.edit(MOVE);
  expect(flat(await session.run('status', { exitCode: 1 }))).toContain('The move from n3 to n4 is not committed.');
  expect(flat(await session.run('drift'))).toContain('These edits are left out');
  session.commit();
  expect(await statusOf(session, 1)).toMatchObject({ situation: 'not-applied' });
});

describe('status, drift, a dry run and an apply agree', () => {
  const FAULTS: Record<string, readonly [(session: Session) => Promise<void> | void, string]> = {
    'a dead server': [
      (session) => {
        session.state = powerOff(session.state, 'n2');
      },
      'fleet-role move n2 n4 --lost',
    ],
    'a promoted server whose disk is restored from before the move': [
      async (session) => {
        const image = machineOf(session.state, 'n4');
        await applyMove(session);
        session.state = quiesce(withMachine(session.state, 'n4', image));
      },
      'fleet-role rejoin n4',
    ],
  };

  test.for(Object.entries(FAULTS))('on the refusal for %s', async ([, [fault, command]]) => {
    const session = await adopted();
    await fault(session);
    for (const words of COMMANDS) {
      const screen = await session.run(words, { exitCode: 1 });
      expect(
        commandBlocks(screen).map((line) => line.trim()),
        screen,
      ).toEqual([command]);
    }
  });

  test.for([true, false])('on the apply for a stopped agent (systemd: %s)', async (systemd) => {
    const session = await adopted(systemd);
    session.state = stop(session.state, 'n5');
    expect(offered(await session.run('status', { exitCode: 1 }))).toEqual(['fleet-role apply']);
    await session.run('apply');
    await session.run('status');
  });

  test('on the apply for an agent that was removed while it was off, and has booted', async () => {
    const session = await adopted();
    session.state = powerOff(session.state, 'n5');
    session.edit('-        n5:\n');
    session.commit();
    await session.run('apply');
    expect(await statusOf(session, 0)).toMatchObject({ problems: [] });
    session.state = quiesce(reconnect(session.state, 'n5'));
    const screen = await session.run('status');
    expect([offered(screen), screen]).toEqual([['fleet-role apply'], expect.not.stringContaining('kubectl')]);
    await session.run('apply');
    expect(machineOf(session.state, 'n5').agent).not.toBe('runs');
  });
});

test('a rejoin of a healthy server says why it does nothing', async () => {
  for (const session of [await adopted(), await withCommittedMove()]) {
    const screen = await session.run('rejoin n2');
    expect(screen).toContain('Nothing to do: n2 is a healthy etcd voter.');
    expect(screen).not.toContain('Type yes');
  }
});

test('the uncordon of a node whose promotion is committed is followed only by the apply', async () => {
  const session = await adopted();
  await session.run('drain n4');
  session.edit(MOVE);
  session.commit();
  expect(offered(await session.run('apply', { exitCode: 1 }))).toEqual(['fleet-role uncordon n4']);
  expect(new Set(offered(await session.run('uncordon n4', { exitCode: 1 })))).toEqual(new Set(['fleet-role apply']));
  await session.run('apply');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

test('a plan whose base is invalid starts from the last valid commit, unless that base was named', async () => {
  const session = await adopted();
  const [valid, invalid] = [
    '  vars: { fleet_role_enabled: true }',
    '  vars: { fleet_role_enabled: true, fleet_role_rollout: sometimes }',
  ];
  session.edit(`-${valid}\n+${invalid}\n`);
  session.commit();
  session.edit(`-${invalid}\n+${valid}\n`);
  expect(flat(await session.run('plan'))).toContain('Nothing to do: every host, role and address is as in commit');
  const screen = flat(await session.run('plan --base-ref HEAD'));
  expect(screen).toMatch(
    /The changes are unknown because the base inventory is invalid.* "fleet-role apply --dry-run"/,
  );
  expect(screen).not.toContain('Nothing to do');
});

test('after a failed move was rolled back, status names the failure before it advises another apply', async () => {
  const session = await adopted();
  session.edit(MOVE);
  session.commit();
  await session.run('apply', { failing: 'await-voter', exitCode: 1 });
  expect(flat(await session.run('status', { exitCode: 'any' }))).toMatch(/If its run failed.*revert the edit.*apply/);
});
