import { hasNewSshAddress, hasOnlySshAddress, isAddressAssumed } from '#core/fleet/addresses.js';
import type { Host } from '#core/fleet/fleet.js';
import { isIpAddress } from '#core/fleet/host-aliases.js';
import { formatJoinUrl, parseJoinUrl, sameJoinUrl } from '#core/fleet/join-urls.js';
import type { ClusterState } from '../cluster-state.js';
import type { Members } from '../etcd/members.js';
import type { HostFacts } from '../host-facts.js';
import { isDriftCheck } from '../run-kind.js';
import { inferApiPort } from './api-port.js';
import { CertificateNames, mustJoinAsServer } from './certificate-names.js';
import { chooseJoinUrl } from './choose-url.js';
import { Endpoints, mayRunProxy } from './endpoints.js';

// Chooses the URL through which each host joins at its next start. The inventory's URL is the goal, but a host must be
// able to restart at any moment of a change, so a URL is written only once its server is a healthy voter that stays. A
// working load balancer or virtual address is kept, and so is the provisioning tool's spelling of a server's name.
//
// For example, an edit demotes n1 and lists the agent n4 as the first server. An agent that joins through n1 cannot use
// n4 yet, so it first gets the URL of n2, which stays. It gets the URL of n4 once n4 is a voter.

/** Resolves the hosts' current join URLs and chooses new ones. */
export class JoinUrls {
  readonly #hosts: readonly HostFacts[];
  readonly #members: Members;
  readonly #apiPort: number;
  readonly #endpoints: Endpoints;
  readonly #certificate: CertificateNames;
  readonly #isObserved: boolean;
  readonly #isDriftCheck: boolean;
  // Most hosts have the same few URLs, so each URL is resolved once.
  readonly #byAddress = new Map<string, HostFacts | undefined>();
  readonly #byAlias = new Map<string, HostFacts | undefined>();
  /** Undefined until `#domain` is first read. */
  #knownDomain: string | null | undefined;

  constructor(hosts: readonly HostFacts[], members: Members, state: ClusterState) {
    this.#hosts = hosts;
    this.#members = members;
    this.#apiPort = inferApiPort({ hosts, members, state });
    this.#endpoints = new Endpoints({ hosts, members, state });
    this.#certificate = new CertificateNames({ hosts, members, state });
    this.#isObserved = state.observed.isLive;
    this.#isDriftCheck = isDriftCheck(state.intent);
  }

  /** The URL of a server, by name or by address to match the cluster's existing join URLs. */
  #urlOf({ address, nodeName }: Host): string {
    if (nodeName === null) return this.#urlAt(address);
    const domain = this.#domain;
    if (domain === null) return this.#urlAt(address);
    return this.#urlAt(nodeName.includes('.') ? nodeName : `${nodeName}${domain}`);
  }

  /** The domain suffix after the node name in the existing join URLs; null if they use addresses. */
  get #domain(): string | null {
    if (this.#knownDomain === undefined) this.#knownDomain = this.#findDomain();
    return this.#knownDomain;
  }

  #findDomain(): string | null {
    const urlsOn = (hosts: readonly HostFacts[]): readonly string[] => [
      ...new Set(hosts.map(({ current }) => current?.joinUrl ?? '')),
    ];
    // Names are used only if no host joins by address.
    if (urlsOn(this.#hosts).some((url) => this.#hostAt(url) !== undefined)) return null;
    const domainsOn = (hosts: readonly HostFacts[]): readonly string[] =>
      urlsOn(hosts).flatMap((url) => this.#hosts.flatMap((host) => this.#domainSuffix(host, url) ?? []));
    const [onServer] = domainsOn(this.#hosts.filter(({ runningRole }) => runningRole !== 'agent'));
    if (onServer !== undefined) return onServer;
    // Other hosts would send their token to that domain, so one agent cannot choose it against the others.
    const [onAgents = null, ...otherDomains] = new Set(domainsOn(this.#hosts));
    return otherDomains.length === 0 ? onAgents : null;
  }

  #urlAt(address: string): string {
    return formatJoinUrl(address, this.#apiPort);
  }

  /** The host whose address is in the URL; undefined for any other endpoint, such as a load balancer. */
  #hostAt(url: string): HostFacts | undefined {
    if (!this.#byAddress.has(url)) {
      const address = this.#addressIn(url);
      this.#byAddress.set(
        url,
        this.#hosts.find(({ host }) => host.address.toLowerCase() === address),
      );
    }
    return this.#byAddress.get(url);
  }

  /** Null unless the URL has the cluster's API port. */
  #addressIn(url: string): string | null {
    const target = parseJoinUrl(url);
    return target?.port === this.#apiPort ? target.host : null;
  }

  /** The host that the URL refers to by its node name, or by an address other than its SSH address. */
  #hostByAlias(url: string): HostFacts | undefined {
    if (!this.#byAlias.has(url)) this.#byAlias.set(url, this.#resolveAlias(url));
    return this.#byAlias.get(url);
  }

  #resolveAlias(url: string): HostFacts | undefined {
    const address = this.#addressIn(url);
    if (address === null) return undefined;
    const named = this.#hosts.find((host) => this.#domainSuffix(host, url) !== null);
    if (this.#isDeclared(address)) return this.#endpoints.findOwner(url, named);
    const owners = this.#hosts.filter((host) => this.#hasAddress(host, address));
    // An address that several nodes report belongs to a load balancer or a NAT gateway.
    return named ?? (owners.length === 1 ? owners[0] : undefined);
  }

  /** Whether a variable such as `api_endpoint` has this address, before or after the edit. */
  #isDeclared(address: string): boolean {
    const declares = (host: Host | null): boolean =>
      Boolean(host?.joinAddressVariable) && parseJoinUrl(host?.joinUrl ?? '')?.host === address;
    return this.#hosts.some(({ host, entry }) => declares(host) || declares(entry.before));
  }

  /** Whether only a probe can tell if the URL works. A proxy may listen at an agent's second address. */
  needsProbe(url: string): boolean {
    const target = this.targetOf(url);
    if (target === undefined) return true;
    return mayRunProxy(target) && this.#hostAt(url) === undefined && this.#isDeclared(this.#addressIn(url) ?? '');
  }

  /**
   * Whether this is another address of a host for which the inventory has only an SSH address. Those that its Node and
   * its member report count.
   */
  #hasAddress({ host, node, entry: { before } }: HostFacts, address: string): boolean {
    if (!isAddressAssumed(host)) return false;
    const reported = [...(node?.addresses ?? []), ...(this.#members.memberOf(host)?.addresses ?? [])];
    if (reported.includes(address)) return true;
    // A previous SSH address still counts, unless it is an IP address that the cluster no longer reports.
    const isGone = isIpAddress(address) && reported.length > 0;
    return before?.address.toLowerCase() === address && hasNewSshAddress(before, host) && !isGone;
  }

  /** The server that a host would join at its next start. Provisioning tools refer to it by address or by name. */
  #joinTarget({ current }: HostFacts): HostFacts | undefined {
    return this.targetOf(current?.joinUrl ?? '');
  }

  /** The suffix after the host's node name in the URL; null if the URL does not refer to the host by name. */
  #domainSuffix({ host, entry }: HostFacts, url: string): string | null {
    const name = parseJoinUrl(url)?.host ?? '';
    const isQualified = name.startsWith(`${host.nodeName}.`) && !host.address.startsWith(`${host.nodeName}.`);
    // The host's current or previous address does not count as a name.
    const isAddress = [host.address, entry.before?.address].includes(name);
    const isNamed = (name === host.nodeName || isQualified) && !isAddress && sameJoinUrl(this.#urlAt(name), url);
    return isNamed ? name.slice(host.nodeName?.length) : null;
  }

  /** The inventory host that the URL names, on the API port. */
  targetOf(url: string): HostFacts | undefined {
    return this.#hostAt(url) ?? this.#hostByAlias(url);
  }

  /** Whether the host's present URL leads to no host of the inventory, but to a load balancer or an unlisted server. */
  namesNoHost({ current }: HostFacts): boolean {
    return current !== null && current.joinUrl !== '' && this.targetOf(current.joinUrl) === undefined;
  }

  /** The inventory's URL, with the port corrected by what the hosts show. */
  #declaredFor(facts: HostFacts): string {
    const { host } = facts;
    const declared = host.joinUrlFile ?? '';
    const target = parseJoinUrl(declared);
    if (target === null || host.serverUrl !== null || !this.#isObserved) return declared;
    const onApiPort = target.port === this.#apiPort ? declared : this.#urlAt(target.host);
    if (this.#hostAt(onApiPort) !== undefined) return onApiPort;
    if (host.joinPortVariable) return declared;
    // A load balancer need not listen on the servers' port, so the port is taken from a host that joins through it.
    const usesEndpoint = ({ current }: HostFacts): boolean =>
      current !== null &&
      parseJoinUrl(current.joinUrl)?.host === target.host &&
      this.#endpoints.isUsable(current.joinUrl, facts);
    const example = usesEndpoint(facts) ? facts : this.#hosts.find(usesEndpoint);
    return example?.current?.joinUrl ?? onApiPort;
  }

  /** The working endpoint that the host joins through although the inventory does not declare it; null if none. */
  undeclaredFor(facts: HostFacts): string | null {
    if (!this.#isObserved || !this.#hasDefaultUrl(facts)) return null;
    const isWorkingEndpoint = (url: string): boolean =>
      this.targetOf(url) === undefined && this.#endpoints.isUsable(url, facts);
    const written = facts.current?.joinUrl ?? '';
    if (isWorkingEndpoint(written)) return written;

    // A host without a URL, and a server that becomes an agent, join as all the others do.
    const isDemoted = facts.desiredRole === 'agent' && facts.isMember;
    const followsOthers = !facts.host.bootstrap && (written === '' || isDemoted);
    if (!followsOthers) return null;
    const others = this.#hosts.filter((other) => other !== facts && !(other.entry.before ?? other.host).bootstrap);
    const [shared = '', ...otherUrls] = new Set(others.flatMap((other) => other.current?.joinUrl || []));
    if (otherUrls.length > 0) return null;
    return isWorkingEndpoint(shared) && this.#endpoints.answers(shared) === true ? shared : null;
  }

  /** Whether the host needs a URL, and the inventory sets none, so that it defaults to a server's address. */
  #hasDefaultUrl(facts: HostFacts): boolean {
    const { host } = facts;
    if (host.serverUrl !== null) return false;
    const declared = this.#declaredFor(facts);
    // The only server has no URL in the inventory, but needs one until it has joined.
    const mustJoin = facts.member === 'none' || facts.isLearner || facts.runningRole === 'agent';
    const isDerived = declared === '' ? mustJoin : this.#hostAt(declared) !== undefined;
    if (!isDerived) return false;
    // The bootstrap server's URL is always derived, so only the other hosts show whether an endpoint is declared.
    const peers = host.bootstrap ? this.#hosts : [facts];
    return !peers.some((each) => each.host.joinAddressVariable && each.host.serverUrl === null);
  }

  /** Whether the URL is an endpoint that was observed not to answer. */
  isDead(url: string): boolean {
    return this.#endpoints.answers(url) === false;
  }

  /** The reachable hosts whose join URL points to this host. */
  joiningThrough(host: HostFacts): readonly HostFacts[] {
    return this.#hosts.filter((other) => other !== host && this.#joinTarget(other) === host);
  }

  /** The join URL that a host should have now. It is empty for the only etcd member. */
  desiredFor(host: HostFacts): string {
    const declared = this.undeclaredFor(host) ?? this.#declaredFor(host);
    const written = host.current?.joinUrl ?? '';
    const currentTarget = this.#joinTarget(host);
    const declaredTarget = this.targetOf(declared);
    const isNameRejected = mustJoinAsServer(host) && this.#certificate.has(declared) === false;
    const isRejectedInRecovery = isNameRejected && this.#members.recoveries.isUnfinished;
    const choice = chooseJoinUrl({
      hosts: this.#hosts,
      members: this.#members,
      isObserved: this.#isObserved,
      host,
      declared,
      written,
      declaredTarget,
      currentTarget,
      isEndpointDead: this.isDead(declared),
      isNameRejected,
    });
    if (typeof choice === 'string') return choice;
    // The inventory has chosen one of the server's other addresses, which may be the only one that nodes can reach.
    if (choice === declaredTarget && this.#hostAt(declared) === undefined && !isRejectedInRecovery) return declared;
    // Keep the provisioning tool's spelling of a URL that already points to the right server.
    const usual = choice === currentTarget ? written : this.#urlOf(choice.host);
    return this.#needsNodeAddress(host, choice, usual) ? (this.atNodeAddress(choice) ?? usual) : usual;
  }

  /** The URL of a server at the address of its Node; undefined if that is not known. */
  atNodeAddress(server: HostFacts): string | undefined {
    const address = this.#certificate.nodeAddressOf(server);
    return address === undefined ? undefined : this.#urlAt(address);
  }

  /** Whether the host must join `server` through the address of its Node, instead of the `usual` URL. */
  #needsNodeAddress(host: HostFacts, server: HostFacts, usual: string): boolean {
    const isDeclared = Boolean(host.host.joinAddressVariable) && server === this.#hostAt(this.#declaredFor(host));
    const isAssumed = isAddressAssumed(server.host) && !isDeclared;
    const isNew = usual !== host.current?.joinUrl;
    if (isAssumed && isNew && this.#joinsByNodeAddress(host)) return true;
    if (host.desiredRole !== 'server') return false;

    const isInCertificate = this.#certificate.has(usual, server);
    if (isInCertificate === true) return false;
    if (mustJoinAsServer(host)) {
      // k3s-ansible declares the first server's SSH address, which the certificate lacks right after that server has
      // changed. Any other declared address is replaced only if a recovery would fail with it.
      const isRecovering = this.#members.recoveries.isUnfinished;
      return hasOnlySshAddress(server.host) || (isRecovering && isInCertificate === false);
    }
    if (!isAssumed) return false;
    if (isNew) return true;
    // An earlier release may have written this URL. A member does not use it, and a rejoin would correct it. So it is
    // not drift, and it stays where a rollout would recreate the container for the change.
    return isInCertificate === false && !this.#isDriftCheck && !host.current?.containerJoinUrl;
  }

  /** Whether the host joins through a Node's address that is not that server's SSH address, as behind NAT or a VPN. */
  #joinsByNodeAddress(host: HostFacts): boolean {
    // A first server has no URL yet, and does as the others do.
    const examples = host.current?.joinUrl ? [host] : this.#hosts;
    return examples.some((each) => {
      const url = each.current?.joinUrl ?? '';
      const target = this.#joinTarget(each);
      return target !== undefined && this.#hostAt(url) === undefined && url === this.atNodeAddress(target);
    });
  }

  /** The URLs that a server may keep or get, if the certificate turns out to have their names. */
  listUnverified(): readonly string[] {
    const isRecovering = this.#members.recoveries.isUnfinished;
    const servers = this.#hosts.filter(({ desiredRole, current }) => desiredRole === 'server' && current !== null);
    const urls = servers.flatMap((host) => [host.current?.joinUrl ?? '', this.#declaredFor(host)]);
    return [...new Set(urls)].filter((url) => {
      const target = this.targetOf(url);
      const isReplaceable = isRecovering || target === undefined || hasOnlySshAddress(target.host);
      return url !== '' && isReplaceable && this.#certificate.has(url, target) === null;
    });
  }
}
