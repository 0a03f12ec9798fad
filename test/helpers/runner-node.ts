/** The Node.js that starts the Action. .ci/run sets the release that action.yml names, which is older than the CLI's. */
export const RUNNER_NODE = process.env.FLEET_ROLE_RUNNER_NODE ?? process.execPath;
