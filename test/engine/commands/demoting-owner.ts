import { upgradingOwner } from './upgrading-owner.js';

/** An owner whose last nightly check has recorded whether the agents have their own token. */
export async function ownerOf(macs, { hasAgentToken = true, servers = 3 } = {}) {
  const owner = await upgradingOwner({ macs, servers, setUp: (state) => ({ ...state, hasAgentToken }) });
  await owner.on.nightly();
  const { operator, session } = owner;
  const swap = (server, agent) => () => {
    operator.declare('agent', server);
    operator.declare('server', agent);
  };
  const steps = [];
  const record = (inject = (_step) => undefined) => ({
    inject: (step) => {
      steps.push(`${step.action} ${step.host}`);
      return inject(step);
    },
  });
  return { ...owner, swap, steps, record, keysOn: (name) => session.state.machines[name].demoted };
}
