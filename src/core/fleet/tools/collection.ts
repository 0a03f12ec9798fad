// The names and times that fleet-role shares with the programs of the collection exadev.github_runner, as its release
// 4.29.5 has them by default. docs/reference/collection.md says what each of those programs does.

const DOMAIN = 'github-runner.exadev.com/';

/** The namespace of the programs that run in the cluster. */
export const PLATFORM_NAMESPACE = 'github-runner-platform';

/** Each of the programs holds this Lease in kube-system before it takes a server out, and waits for any other holder. */
export const COLLECTION_LEASE = 'fleet-regrade';
/** The role controller holds the Lease under this name during a swap, and resumes that swap however long it was down. */
export const SWAP_HOLDER = 'fleet-role';
/** An annotation of the Lease, which the role controller removes when the swap has ended. */
export const SWAP_ID = `${DOMAIN}swap-id`;
/** An annotation of the Lease. Node recovery does not mark the nodes in this comma-separated list as out of service. */
export const SWAP_NODES = `${DOMAIN}swap-nodes`;
/** A swap has one of these annotations on some Node from its snapshot until its end. */
export const SWAP_MARKS = { role: `${DOMAIN}role-swap`, snapshot: `${DOMAIN}snapshot-request` } as const;

export const ROLE_CONTROLLER = {
  /** The name of its Deployment, and the value of its pod's label `app.kubernetes.io/name`. */
  name: 'fleet-role',
  /** The ConfigMap in which it publishes `status.json`. */
  status: 'fleet-role-status',
  /** Its program, which prints the progress of a swap for the argument `status`. */
  program: '/app/scripts/fleet-role.sh',
  /** The variable of its container that is `false` if it sets no `VOTE_ONLY` taint. */
  voteOnlyVariable: 'FLEET_ROLE_VOTE_ONLY',
} as const;

/** A swap leaves this label on both Nodes. A host agent refuses to restart a node that has another role than it names. */
export const DESIRED_ROLE = `${DOMAIN}desired-role`;
/**
 * An annotation of a server's Node, with the time of a planned restart in whole seconds. The role controller then
 * decides on no swap for 25 minutes, because its measurements still show that restart.
 */
export const RESTARTED = `${DOMAIN}host-agent-restarted`;

/** The role controller's taint for a server that keeps its vote and takes no new pod. */
export const VOTE_ONLY = `${DOMAIN}vote-only=fleet-role:NoSchedule`;
/** A server gets that taint if its Node stops being Ready twice within this time, whatever the reason. */
export const VOTE_ONLY_SECONDS = 6 * 3600;

/** The volumes of a Compose host's role directory and of its entrypoint, which the collection introduced together. */
export const COLLECTION_VOLUMES = { roles: 'fleet-role', entrypoint: 'node-files' } as const;
