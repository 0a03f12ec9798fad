import type { Host } from '../fleet/fleet.js';
import { joinUrlOf, parseJoinUrl, sameJoinUrl } from '../fleet/join-url.js';
import { hasNewSshAddress, isAddressAssumed } from '../fleet/ssh-address.js';
import type { HostFacts } from './host-facts.js';
import type { Members } from './members.js';

/** Resolves the hosts' current join URLs and chooses new ones. */
export class JoinUrls {
  readonly #hosts: readonly HostFacts[];
  readonly #members: Members;
  readonly #apiPort: number;
  // Most hosts have the same few URLs, so each URL is resolved once.
  readonly #byAddress = new Map<string, HostFacts | undefined>();
  readonly #byAlias = new Map<string, HostFacts | undefined>();
  #knownDomain: string | null | undefined;

  constructor(hosts: readonly HostFacts[], members: Members, apiPort: number) {
    this.#hosts = hosts;
    this.#members = members;
    this.#apiPort = apiPort;
  }

  /** The URL of a server, by name or by address to match the cluster's existing join URLs. */
  #urlOf({ address, nodeName }: Host): string {
    const domain = nodeName === null ? null : this.#domain;
    if (domain === null) return this.#urlAt(address);
    return this.#urlAt(nodeName?.includes('.') ? nodeName : `${nodeName}${domain}`);
  }

  /** The domain suffix after the node name in the existing join URLs; null if they use addresses. */
  get #domain(): string | null {
    if (this.#knownDomain === undefined) this.#knownDomain = this.#findDomain();
    return this.#knownDomain;
  }

  #findDomain(): string | null {
    const urls = [...new Set(this.#hosts.map(({ current }) => current?.joinUrl ?? ''))];
    // Names are used only if no host joins by address.
    if (urls.some((url) => this.#hostAt(url) !== undefined)) return null;
    const domains = urls.flatMap((url) => this.#hosts.map((host) => this.#domainSuffix(host, url)));
    return domains.find((domain) => domain !== null) ?? null;
  }

  #urlAt(address: string): string {
    return joinUrlOf(address, this.#apiPort);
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
    if (!this.#byAlias.has(url)) {
      const address = this.#addressIn(url);
      const owners = this.#hosts.filter((host) => address !== null && this.#hasAddress(host, address));
      const named = this.#hosts.find((host) => this.#domainSuffix(host, url) !== null);
      // An address that several nodes report belongs to a load balancer or a NAT gateway.
      this.#byAlias.set(url, named ?? (owners.length === 1 ? owners[0] : undefined));
    }
    return this.#byAlias.get(url);
  }

  /** A previous SSH address still counts, unless it is an IP address that the cluster no longer reports. */
  #hasAddress({ host, node, entry: { before } }: HostFacts, address: string): boolean {
    if (!isAddressAssumed(host)) return false;
    const reported = [...(node?.addresses ?? []), ...(this.#members.memberOf(host)?.addresses ?? [])];
    if (reported.includes(address)) return true;
    const isGone = reported.length > 0 && /^[\d.]+$|:/.test(address);
    return before?.address.toLowerCase() === address && hasNewSshAddress(before, host) && !isGone;
  }

  /** The server that a host would join at its next start. Provisioning tools refer to it by address or by name. */
  #joinTarget({ host, current }: HostFacts): HostFacts | undefined {
    const url = current?.joinUrl ?? '';
    // A declared URL may be a shared endpoint whose name only happens to start with a node name.
    return this.#hostAt(url) ?? (sameJoinUrl(url, host.joinUrlFile ?? '') ? undefined : this.#hostByAlias(url));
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

  /** The reachable hosts whose join URL points to this host. */
  joiningThrough(host: HostFacts): readonly HostFacts[] {
    return this.#hosts.filter((other) => other !== host && this.#joinTarget(other) === host);
  }

  /**
   * The join URL that a host should have now. In order of preference, it points to the declared server if that is a
   * voter, to the current target if that remains a server, or to another remaining server. It is empty for the only
   * etcd member.
   */
  desiredFor(host: HostFacts): string {
    const declared = host.host.joinUrlFile ?? '';
    const written = host.current?.joinUrl ?? '';
    const [declaredTarget, currentTarget] = [this.#hostAt(declared), this.#joinTarget(host)];
    // An explicit server URL or a shared endpoint is used as declared.
    const isFixed = host.host.serverUrl !== null || (declared !== '' && declaredTarget === undefined);
    // During a recovery, such a URL may lead to a lost server or to the old cluster.
    const isSuspect =
      this.#members.recoveries.pending.length > 0 &&
      (declaredTarget === undefined ? host.desiredRole === 'server' && !host.isMember : !declaredTarget.isMember);
    if (isFixed && !isSuspect) return declared;
    // The server's address may be the setting that could not be read.
    if (declaredTarget?.current === null && declaredTarget.host.connectionProblem !== null && written !== '')
      return written;
    // Keep the provisioning tool's spelling of a URL that already points to the right server.
    const urlFor = (server: HostFacts): string => (server === currentTarget ? written : this.#urlOf(server.host));
    // A SQLite server cannot move, regardless of the inventory.
    if (this.#members.isSqlite)
      return declaredTarget === undefined ? '' : declaredTarget.isUp('server') ? urlFor(declaredTarget) : written;
    // A join URL is only replaced or cleared on positive evidence from the member list.
    if (currentTarget?.member === 'unknown' || declaredTarget?.member === 'unknown') return written;
    if (declared === '' && host.member === 'voter' && host.desiredRole === 'server' && this.#members.all.length === 1)
      return '';
    const stays = (other: HostFacts | undefined): boolean =>
      other !== undefined &&
      other !== host &&
      other.member === 'voter' &&
      other.desiredRole === 'server' &&
      !other.needsRejoin;
    if (declaredTarget !== undefined && stays(declaredTarget)) return urlFor(declaredTarget);
    // A voter with a datastore does not use its join URL, so the update can wait.
    if (stays(currentTarget) || (host.member === 'voter' && host.hasDatastore && !host.needsMemberRemoval))
      return written;
    const next =
      this.#hosts.find(stays) ??
      (currentTarget !== host && currentTarget?.member === 'voter' ? currentTarget : undefined) ??
      this.#hosts.find((other) => other !== host && other.isHealthyVoter);
    return next === undefined ? written : urlFor(next);
  }
}
