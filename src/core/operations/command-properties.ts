// The commands, and a table of what each needs and may do. Other code asks this table instead of comparing names, so a
// new command only needs a row here to get the right checks.

export const MODES = [
  'plan',
  'apply',
  'rejoin',
  'recover',
  'restart',
  'upgrade',
  'drain',
  'uncordon',
  'purge-keys',
  'drift',
  'status',
  'explain',
] as const;

/** A command of the CLI, which the Action calls a mode. */
export type Mode = (typeof MODES)[number];

export interface CommandProperties {
  /**
   * Its access to the hosts. `optional` reads them only with `observe`. A command that `writes` runs only on the fleet
   * branch, and never on a pull request.
   */
  readonly access: 'none' | 'optional' | 'reads' | 'writes';
  /**
   * The inventory that it works from.
   * - `edit`: the working tree or the event's commit, compared with its base.
   * - `present`: the same, compared with the last applied commit. The hosts are observed even if an apply would refuse.
   * - `head`: the fleet branch, compared with the last applied commit. Later runs must be able to read that commit.
   * - `applied`: the last applied commit.
   */
  readonly inventory: 'edit' | 'present' | 'head' | 'applied';
  /** The kind of run that it plans. */
  readonly run: 'apply' | 'rejoin' | 'recovery' | 'maintenance' | 'drain' | 'uncordon' | 'drift';
  /**
   * What its report presents.
   * - `proposal`: what an edit would change. Only this kind is recorded as reviewed, and posted as a comment.
   * - `change`: the execution of an edit, or a recovery.
   * - `repair`: work on the hosts that no edit has caused, such as a rejoin or a restart.
   * - `drift`, `status` and `explanation`: the reports of `drift`, `status` and `explain`.
   */
  readonly report: 'proposal' | 'change' | 'repair' | 'drift' | 'status' | 'explanation';
  /** Whether it takes the HOST argument. */
  readonly host: 'required' | 'optional' | 'none';
  /** It can lose data, so it must be started by hand, and its handler must ask for the cluster's name despite --yes. */
  readonly isDestructive: boolean;
  /** It brings nodes to the declared k3s version. */
  readonly upgrades: boolean;
  /** It also covers hosts that only an unfinished earlier commit lists. */
  readonly includesFormerHosts: boolean;
  /** Inputs that other commands reject, unless they list them too. */
  readonly inputs: readonly CommandInput[];
}

export const COMMAND_INPUTS = ['snapshot', 'confirm', 'abandon', 'command'] as const;
type CommandInput = (typeof COMMAND_INPUTS)[number];

/** The properties of `restart`. The commands `upgrade`, `drain` and `uncordon` differ from it in only a few. */
const RESTART: CommandProperties = {
  access: 'writes',
  inventory: 'head',
  run: 'maintenance',
  report: 'repair',
  host: 'optional',
  isDestructive: false,
  upgrades: false,
  includesFormerHosts: true,
  inputs: ['command', 'abandon'],
};

export const COMMANDS: { readonly [M in Mode]: CommandProperties } = {
  plan: {
    access: 'optional',
    inventory: 'edit',
    run: 'apply',
    report: 'proposal',
    host: 'none',
    isDestructive: false,
    upgrades: false,
    includesFormerHosts: true,
    inputs: [],
  },
  apply: {
    access: 'writes',
    inventory: 'head',
    run: 'apply',
    report: 'change',
    host: 'none',
    isDestructive: false,
    upgrades: false,
    includesFormerHosts: true,
    inputs: [],
  },
  rejoin: {
    access: 'writes',
    inventory: 'head',
    run: 'rejoin',
    report: 'repair',
    host: 'required',
    isDestructive: false,
    upgrades: false,
    includesFormerHosts: true,
    inputs: [],
  },
  recover: {
    access: 'writes',
    inventory: 'head',
    run: 'recovery',
    report: 'change',
    host: 'required',
    isDestructive: true,
    upgrades: false,
    includesFormerHosts: false,
    inputs: ['snapshot', 'confirm', 'abandon'],
  },
  restart: RESTART,
  upgrade: { ...RESTART, upgrades: true },
  drain: { ...RESTART, run: 'drain', host: 'required', inputs: [] },
  uncordon: { ...RESTART, run: 'uncordon', host: 'required', inputs: [] },
  'purge-keys': {
    access: 'writes',
    inventory: 'head',
    run: 'apply',
    report: 'repair',
    host: 'required',
    isDestructive: true,
    upgrades: false,
    includesFormerHosts: false,
    inputs: ['confirm'],
  },
  drift: {
    access: 'reads',
    inventory: 'applied',
    run: 'drift',
    report: 'drift',
    host: 'none',
    isDestructive: false,
    upgrades: false,
    includesFormerHosts: true,
    inputs: [],
  },
  status: {
    access: 'reads',
    inventory: 'present',
    run: 'apply',
    report: 'status',
    host: 'none',
    isDestructive: false,
    upgrades: false,
    includesFormerHosts: true,
    inputs: [],
  },
  explain: {
    access: 'none',
    inventory: 'edit',
    run: 'apply',
    report: 'explanation',
    host: 'required',
    isDestructive: false,
    upgrades: false,
    includesFormerHosts: false,
    inputs: [],
  },
};

/** Undefined for `auto`, and for the commands that only the CLI has. */
export function commandNamed(name: string | undefined): CommandProperties | undefined {
  const mode = MODES.find((each) => each === name);
  return mode && COMMANDS[mode];
}

export function changesHosts(mode: Mode): boolean {
  return COMMANDS[mode].access === 'writes';
}

/** Whether the command contacts the hosts. `observe` is the value of the option of that name. */
export function needsHosts({ access }: CommandProperties, observe: boolean): boolean {
  return access === 'optional' ? observe : access !== 'none';
}

export function modesWhere(test: (command: CommandProperties) => boolean): readonly Mode[] {
  return MODES.filter((mode) => test(COMMANDS[mode]));
}
