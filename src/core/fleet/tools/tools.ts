import { manualLink, type Page } from '#core/messages/manual.js';
import { quoteWords } from '#core/text/quoting.js';
import type { Host, ToolName } from '../fleet.js';
import type { AnsibleRun } from './ansible-run.js';

// What fleet-role knows about each provisioning tool. Messages take their advice from this table, and a test compares
// docs/reference/playbooks.md with it.
//
// No advice suits every tool. For example, `--limit HOST` adds an agent with k3s-ansible, but makes the PyratLabs role
// start a separate cluster on that host. The advice for an unknown tool therefore names no playbook run at all.

export const GUIDE = 'docs/reference/playbooks.md';
export const ONE_AT_A_TIME: Page = 'docs/guide/run-your-playbook.md#one-node-at-a-time';
const BY_HAND: Page = `${GUIDE}#without-fleet-role`;

/** What an inventory shows of a cluster. */
export interface Layout {
  /** Whether a host of the cluster has this variable. */
  readonly has: (variable: string) => boolean;
  readonly isServerGroup: (group: string) => boolean;
  /** Host order assigns the roles, and the cluster has the collection's group or one of its variables. */
  readonly isCollectionLayout: () => boolean;
}

/** A way of running a tool that harms an existing cluster. */
interface HarmfulRun {
  readonly run: string;
  /** Completes a sentence about the run. */
  readonly effect: string;
  /**
   * Whether a `command` is such a run. Tools share names, so a common name counts only if the inventory shows this tool
   * (`isRecognised`). Absent if no command is tested for this run.
   */
  readonly matches?: (command: AnsibleRun, isRecognised: boolean) => boolean;
}

/** How an agent joins while a server is down. */
export interface Detour {
  /** A join URL that works, and the address in it. */
  readonly url: string;
  readonly address: string;
  /** The inventory name of a live server. */
  readonly server: string;
  /** Whether a host sets the tool's `bootstrapVariable`. */
  readonly hasDeclaredBootstrap: boolean;
}

export interface Tool {
  readonly title: string;
  /** Its section in the guide. */
  readonly guide: Page;
  /** How to change a k3s setting where `restart` cannot run the playbook. */
  readonly settingSteps: Page;
  /** Variables that point to this tool. One of them in an inventory rules the other tools out. */
  readonly signs: readonly string[];
  /** Whether the inventory has everything that this tool needs. Without that, the tool is not recognized. */
  readonly requires: (layout: Layout) => boolean;
  /** The variable for the address that nodes join. */
  readonly endpointVariable: string;
  readonly versionVariable: string;
  /** A variable that overrides the first listed server as the bootstrap server. */
  readonly bootstrapVariable: string | null;
  /** Whether its main playbook may run on an existing cluster at all. */
  readonly isRerunnable: boolean;
  /** Whether adding an agent also applies the inventory to the other hosts. */
  readonly addsWithFullRun: boolean;
  /** Whole sentences. `hosts` is an Ansible pattern. */
  readonly addAgent: (hosts: string) => string;
  /** Like `addAgent`, with a run that needs no other server than the detour's. */
  readonly addAgentThrough: (host: string, detour: Detour) => string;
  /** Whole sentences, for a server that is fenced. */
  readonly reinstallServer: (host: string) => string;
  /** The `command` that upgrades one systemd host; null if none is known. */
  readonly upgradeCommand: string | null;
  /** The playbook that applies the inventory to one existing host under `--limit`; null if none does so safely. */
  readonly limitedPlaybook: string | null;
  /** The options that this playbook needs as the `command` of a restart. */
  readonly restartOptions?: string;
  readonly harmfulRuns: readonly HarmfulRun[];
}

/** Not part of any tool: the guide has one for each tool that needs it. */
export const UPGRADE_PLAYBOOK = 'upgrade-node.yml';

export const limited = (playbook: string): string =>
  `ansible-playbook ${playbook} -i INVENTORY --limit "$FLEET_ROLE_HOST"`;
const runSite = (hosts: string): string => `Run k3s-ansible's site.yml with --limit ${hosts}.`;
const runAddNode = (hosts: string): string =>
  `Run add-node.yml from ${manualLink(GUIDE)} with --limit ${hosts}. Do not run techno-tim's site.yml.`;
const runCollection = (hosts: string): string => `Run your playbook with --limit ${hosts}.`;

const limitWith = (host: string, variables: Readonly<Record<string, string>>): string =>
  quoteWords('--limit', host, ...Object.entries(variables).flatMap(([name, value]) => ['-e', `${name}=${value}`]));

const RESET = { run: 'reset.yml', effect: 'uninstalls k3s and deletes its data' } as const;

export const TOOLS: Readonly<Record<ToolName, Tool>> = {
  'k3s-ansible': {
    title: 'k3s-ansible',
    guide: `${GUIDE}#k3s-ansible`,
    settingSteps: BY_HAND,
    signs: ['api_endpoint', 'server_config_yaml', 'agent_config_yaml'],
    requires: ({ has, isServerGroup }) =>
      has('api_endpoint') && has('k3s_version') && (isServerGroup('server') || has('server_group')),
    endpointVariable: 'api_endpoint',
    versionVariable: 'k3s_version',
    bootstrapVariable: null,
    isRerunnable: true,
    addsWithFullRun: false,
    addAgent: runSite,
    addAgentThrough: (host, { address }) =>
      `Run k3s-ansible's site.yml with ${limitWith(host, { api_endpoint: address })}.`,
    reinstallServer: runSite,
    upgradeCommand: limited('k3s.orchestration.upgrade'),
    limitedPlaybook: 'k3s.orchestration.site',
    harmfulRuns: [
      { run: 'site.yml without --limit', effect: 'can restart every node without a drain, and interrupt quorum' },
      { run: 'upgrade.yml without --limit', effect: 'restarts every node without a drain' },
      {
        ...RESET,
        matches: ({ playbooks }, isRecognised) =>
          playbooks.includes('k3s.orchestration.reset') || (isRecognised && playbooks.includes(RESET.run)),
      },
    ],
  },
  'techno-tim': {
    title: 'techno-tim',
    guide: `${GUIDE}#techno-tim`,
    settingSteps: `${GUIDE}#change-a-setting-with-techno-tim`,
    signs: ['apiserver_endpoint', 'kube_vip_tag_version', 'k3s_master_taint'],
    requires: ({ has, isServerGroup }) =>
      has('apiserver_endpoint') && (isServerGroup('master') || has('group_name_master')),
    endpointVariable: 'apiserver_endpoint',
    versionVariable: 'k3s_version',
    bootstrapVariable: null,
    isRerunnable: false,
    addsWithFullRun: false,
    addAgent: runAddNode,
    addAgentThrough: (host, { address }) =>
      `Run add-node.yml from ${manualLink(GUIDE)} with ${limitWith(host, { apiserver_endpoint: address })}. Do not run techno-tim's site.yml.`,
    // The agent's unit never starts on a fenced host, and a rejoin derives the server's unit from a peer.
    reinstallServer: runAddNode,
    upgradeCommand: limited(UPGRADE_PLAYBOOK),
    limitedPlaybook: null,
    harmfulRuns: [
      {
        run: 'site.yml',
        effect: 'stops every server of an HA cluster, and fails with --limit',
        matches: ({ roles, unread }, isRecognised) =>
          roles.some((role) => /^techno_tim\.k3s_ansible\.k3s_server$|\bk3s_server_post$/.test(role)) ||
          (isRecognised &&
            (roles.some((role) => /\bk3s(?:_server|\/master)$/.test(role)) || unread.includes('site.yml'))),
      },
      { ...RESET, matches: ({ playbooks }, isRecognised) => isRecognised && playbooks.includes(RESET.run) },
    ],
  },
  pyratlabs: {
    title: 'PyratLabs',
    guide: `${GUIDE}#pyratlabs`,
    settingSteps: `${GUIDE}#change-a-setting-with-pyratlabs`,
    signs: [
      'k3s_control_node',
      'k3s_control_node_address',
      'k3s_control_token',
      'k3s_registration_address',
      'k3s_release_version',
      'k3s_etcd_datastore',
      'k3s_become',
    ],
    requires: ({ has }) => has('k3s_control_node'),
    endpointVariable: 'k3s_registration_address',
    versionVariable: 'k3s_release_version',
    bootstrapVariable: null,
    isRerunnable: true,
    addsWithFullRun: true,
    addAgent: () =>
      'With every role change applied and k3s_release_version set to the running release, run the PyratLabs role on the whole cluster. Do not use --limit, which starts a separate cluster.',
    // The role makes a lone host a server only if its list of controllers is empty. It reads the token on the delegate.
    addAgentThrough(host, { address, server }) {
      const options = limitWith(host, {
        k3s_controller_list: server,
        k3s_control_delegate: server,
        k3s_registration_address: address.includes(':') ? `[${address}]` : address,
      });
      return `With k3s_release_version set to the running release, run the PyratLabs role with ${options}. Without these variables, it starts a separate cluster.`;
    },
    // While a server is down, a full run may choose another primary and restart every node. The fence makes a limited
    // run safe. Such a run writes no token unless it is given one.
    reinstallServer: (host) =>
      `Run the PyratLabs role with --limit ${host} -e k3s_skip_validation=true, and with k3s_control_token set to the cluster's token.`,
    upgradeCommand: limited(UPGRADE_PLAYBOOK),
    limitedPlaybook: null,
    harmfulRuns: [
      {
        run: 'role with --limit',
        effect: 'configures the host as the only server of a separate cluster',
        matches: ({ roles, hasOtherK3sState }, isRecognised) =>
          roles.some(
            (role) => /(?:xanmanning\.|pyratlabs\.|ansible-role-)k3s$/i.test(role) || (isRecognised && role === 'k3s'),
          ) && !hasOtherK3sState,
      },
      {
        run: 'role with a new or unpinned k3s_release_version',
        effect: 'upgrades and restarts every node without a drain, and interrupts quorum',
      },
      {
        run: 'role while the first server is down',
        effect: 'points every node at another server and restarts it without a drain',
      },
    ],
  },
  collection: {
    title: 'exadev.github_runner',
    guide: `${GUIDE}#exadevgithub_runner`,
    settingSteps: BY_HAND,
    // Its variables are no sign, because fleet-role reads them in every layout.
    signs: [],
    requires: ({ isCollectionLayout }) => isCollectionLayout(),
    endpointVariable: 'github_runner_cluster_server_url',
    versionVariable: 'github_runner_cluster_k3s_version',
    bootstrapVariable: 'github_runner_cluster_bootstrap',
    isRerunnable: true,
    addsWithFullRun: false,
    addAgent: runCollection,
    // Extra variables apply to every host, and the collection rejects a bootstrap host that has a URL, so `bootstrap`
    // is turned off. That host is then no longer certain to be a server, and host order could make the new host one
    // instead, so the role is given too.
    addAgentThrough(host, { url, hasDeclaredBootstrap }) {
      const variables: Record<string, string> = { github_runner_cluster_server_url: url };
      if (hasDeclaredBootstrap) {
        variables.github_runner_cluster_bootstrap = 'false';
        variables.github_runner_cluster_node_role = 'agent';
      }
      return `Run your playbook with ${limitWith(host, variables)}.`;
    },
    reinstallServer: runCollection,
    upgradeCommand: null,
    limitedPlaybook: 'exadev.github_runner.site',
    // By default, it refuses a server for 15 minutes after another has started. fleet-role checks the servers itself.
    restartOptions: '-e github_runner_cluster_server_stability_window=1',
    harmfulRuns: [
      { run: 'playbook on hosts that await a rollout', effect: 'recreates k3s containers without a drain' },
    ],
  },
  unknown: {
    title: 'Other tools',
    guide: `${GUIDE}#other-tools`,
    settingSteps: `${GUIDE}#other-tools`,
    signs: [],
    requires: () => false,
    endpointVariable: 'api_endpoint',
    versionVariable: 'k3s_version',
    bootstrapVariable: null,
    isRerunnable: false,
    addsWithFullRun: false,
    addAgent: (hosts) =>
      `Set up ${hosts} as ${hosts.includes(',') ? 'agents' : 'an agent'} without changing another host. Not every playbook can: read ${manualLink(GUIDE)} first.`,
    addAgentThrough: (host, { url }) =>
      `Set up ${host} as an agent that joins ${url}, without changing another host. Not every playbook can: read ${manualLink(GUIDE)} first.`,
    reinstallServer: (host) =>
      `Set up ${host} without changing another host. Not every playbook can: read ${manualLink(GUIDE)} first.`,
    upgradeCommand: null,
    limitedPlaybook: null,
    harmfulRuns: [],
  },
};

/** All hosts of a cluster have the same tool, so any of them stands for it. */
export function toolOf(host: Pick<Host, 'tool'> | undefined): Tool {
  return TOOLS[host?.tool ?? 'unknown'];
}
