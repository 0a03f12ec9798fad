// The branch protection and the environments of the repository that github-account.ts serves. The statuses and the
// fields follow GitHub's API description, and the 403 and 422 answers that it omits follow public reports.

export type Answer = readonly [status: number, body?: unknown];
export const refusal = (status: number, message: string): Answer => [status, { message }];
export const NOT_FOUND = refusal(404, 'Not Found');
const UPGRADE = refusal(403, 'Upgrade to GitHub Pro or make this repository public to enable this feature.');
const NOT_ADMINISTRATOR = refusal(403, 'Must have admin rights to Repository.');

interface Environment {
  policy: { protected_branches: boolean; custom_branch_policies: boolean } | null;
  readonly patterns: { name: string; type: 'branch' | 'tag' }[];
  readonly secrets: Map<string, string>;
}

export class Protection {
  /** The repository is private and on the Free plan, so GitHub ignores all of the following. */
  isUnavailable = false;
  /** The settings of main's classic rule. */
  classic: object | null = null;
  /** The types of the rules that rulesets apply to main. */
  rules: readonly string[] = [];
  readonly environments = new Map<string, Environment>();

  /** Without `branches`, the environment admits every branch. */
  addEnvironment(name: string, branches?: readonly string[]): Environment {
    const policy = branches ? { protected_branches: false, custom_branch_policies: true } : null;
    const patterns = (branches ?? []).map((each) => ({ name: each, type: 'branch' as const }));
    return this.environments.set(name, { policy, patterns, secrets: new Map() }).get(name);
  }

  /** The secrets of all environments that a job on this branch can name. */
  secretsOn(branch: string): Map<string, string> {
    const admits = ({ policy, patterns }: Environment): boolean => {
      if (policy?.protected_branches) return this.classic === null || branch === 'main';
      const matches = ({ name, type }) =>
        type === 'branch' && new RegExp(`^${name.replaceAll('*', '[^/]*')}$`).test(branch);
      return policy === null || patterns.length === 0 || patterns.some(matches);
    };
    const usable = this.isUnavailable ? [] : [...this.environments.values()].filter(admits);
    return new Map(usable.flatMap(({ secrets }) => [...secrets]));
  }

  /** Undefined for a path that concerns neither. */
  answer(method: string, path: string, body, isAdministrator: boolean): Answer | undefined {
    const [, name, rest] = /^environments\/([^/]+)(|\/deployment-branch-policies)$/.exec(path) ?? [];
    if (name !== undefined) {
      if (method !== 'GET' && !isAdministrator) return NOT_ADMINISTRATOR;
      return rest === '' ? this.#environment(method, name, body) : this.#policies(method, name, body);
    }
    const [, isRules, branch, isClassic] = /^(rules\/)?branches\/([^/]+)(\/protection)?$/.exec(path) ?? [];
    if (branch === undefined || method !== 'GET') return undefined;
    const [classic, rules] = branch === 'main' ? [this.classic, this.rules] : [null, []];
    if (this.isUnavailable && (isRules || isClassic)) return UPGRADE;
    if (isRules) return [200, rules.map((type) => ({ type }))];
    if (isClassic) return isAdministrator && classic !== null ? [200, classic] : NOT_FOUND;
    return [
      200,
      { name: branch, protected: classic !== null || rules.length > 0, protection: { enabled: classic !== null } },
    ];
  }

  #environment(method: string, name: string, { deployment_branch_policy: policy = null, ...others }): Answer {
    if (method === 'PUT') {
      // A request that fails may leave the environment behind.
      const environment = this.environments.get(name) ?? this.addEnvironment(name);
      const isValid = policy === null || policy.protected_branches !== policy.custom_branch_policies;
      if (!isValid || this.isUnavailable || Object.keys(others).length > 0) return refusal(422, 'Validation Failed');
      environment.policy = policy;
    }
    const environment = this.environments.get(name);
    return environment ? [200, { name, deployment_branch_policy: environment.policy }] : NOT_FOUND;
  }

  #policies(method: string, name: string, { name: pattern, type = 'branch' }): Answer {
    const { policy, patterns } = this.environments.get(name) ?? {};
    if (!policy?.custom_branch_policies) return NOT_FOUND;
    if (method === 'GET') return [200, { total_count: patterns.length, branch_policies: patterns }];
    if (patterns.some((each) => each.name === pattern && each.type === type)) return [303];
    patterns.push({ name: pattern, type });
    return [200, patterns.at(-1)];
  }
}
