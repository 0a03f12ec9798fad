// Upgrades the k3s binary of a systemd host, through the functions of upgrade-binary.sh.
//
// An upgrade has two halves. Before the first drain, the new binary is staged beside the old one on every host, where
// k3s does not see it. Each node's restart then only has to rename it.

import { randomUUID } from 'node:crypto';
import type { ChecksumPin } from '#core/fleet/fleet.js';
import { releaseOf } from '#core/fleet/k3s-version.js';
import { K3S_SHA256 } from '#core/fleet/variables.js';
import { valueOr } from '#core/state/observed/known.js';
import type { BinaryEvidence, BinaryObstacle } from '#core/state/observed/preflight-evidence.js';
import { quote } from '#core/text/quoting.js';
import { formatBytes } from '#core/text/sizes.js';
import { installedVersion } from '../probes/preflight.js';
import { CommandError, describeFailure, HostError, run } from '../remote/command.js';
import { fieldIn } from '../remote/output.js';
import { remoteScript } from '../remote/script.js';
import type { StartRequest } from '../runtime.js';
import type { Connection } from '../ssh/connection.js';
import { parseArchitecture } from '../upgrade/verified-releases.js';

/** The k3s binary that a unit starts. */
export interface Installation {
  /** The host's inventory name. */
  readonly name: string;
  readonly connection: Connection;
  readonly program: string;
  readonly dataDir: string;
  /** The checksum that the inventory requires of the binary, if it declares one. */
  readonly pin: ChecksumPin | undefined;
}

/** /tmp is often a small file system in memory. */
const UPLOADS = '/var/tmp';
/** k3s unpacks its programs into the data directory at the first start of a release. */
const UNPACKED_RATIO = 4;
const HASH_SECONDS = 300;
const UPLOAD_SECONDS = 1800;

/** Calls one function of upgrade-binary.sh. `words` are its name and its arguments. */
function functionScript({ program }: Installation, version: string, ...words: readonly string[]): string {
  const constants = { EXEC_START: program, VERSION: version, UPLOADS };
  return remoteScript('adapters/hosts/systemd/upgrade-binary.sh', constants) + words.map(quote).join(' ');
}

function callFunction(installation: Installation, version: string, ...words: readonly string[]): Promise<string> {
  return run(installation.connection, functionScript(installation, version, ...words), [], HASH_SECONDS);
}

/**
 * Reads the installed version and, for an upgrade, checks and stages the new binary. The cheap checks come first, so
 * that nothing is downloaded for a host that cannot be upgraded. Only `request.builds` allows writing to the host.
 */
export async function inspectBinary(installation: Installation, request: StartRequest): Promise<BinaryEvidence> {
  const target = request.step.action === 'restart-service' ? request.step.version : undefined;
  const version = target === undefined ? '' : releaseOf(target);
  const output = await callFunction(installation, version, 'inspect', installation.dataDir);
  const field = (key: string): string => fieldIn(output, key);
  const installed = installedVersion(field('installed'));
  const isInstalled = valueOr(installed, null) === version;
  const found = {
    path: field('path'),
    installed,
    insecureMirror: target === undefined || isInstalled ? undefined : request.releases.insecureMirror,
    obstacle: null,
    staleArchives: [],
  };
  if (target === undefined) return found;
  const blocked = (kind: BinaryObstacle['kind'], why: string): BinaryEvidence => ({
    ...found,
    obstacle: { kind, why },
  });

  const { pin } = installation;
  if (pin?.sha256 === null) return blocked('pin', `${K3S_SHA256} cannot be read as 64 hexadecimal digits`);
  if (isInstalled) {
    const why = `${found.path} reports that release already, but does not match ${K3S_SHA256}`;
    return (await violatesPin(installation, version)) ? blocked('pin', why) : found;
  }
  if (field('kept') !== '' && 'replacesFailed' in request.step) {
    if (request.builds) await callFunction(installation, version, 'stage_kept');
    return { ...found, insecureMirror: undefined };
  }
  const architecture = parseArchitecture(field('machine'));
  if (architecture === null) return blocked('layout', `k3s has no release for ${field('machine')}`);
  const release = valueOr(found.installed, '').replace(/^v|\+.*/g, '');
  if (field('layout') === 'plain' && release !== '' && found.path.includes(release))
    return blocked('layout', `${found.path} is named after its release, in a layout that fleet-role does not know`);
  if (field('writable') === '') return blocked('read-only', `the directory of ${found.path} is read-only`);
  const checksums = await request.releases.checksums(version, architecture);
  if (checksums.kind === 'unknown') return blocked(checksums.cause === 'outage' ? 'outage' : 'release', checksums.why);
  // The download and the staged file are compared with this checksum, so the pin holds for both.
  if (pin !== undefined && pin.sha256 !== checksums.value.binary)
    return blocked('pin', `its published checksum for ${architecture} differs from ${K3S_SHA256}`);
  const isStaged = field('staged') === checksums.value.binary;
  const shortage = describeLackOfSpace(output, Number(field('size')), isStaged);
  if (shortage !== null) return blocked('space', shortage);

  // An air-gapped host imports k3s's images from archives, which must be those of the new release.
  const listing = await callFunction(installation, version, 'list_archives', installation.dataDir);
  const archives = [...listing.matchAll(/^archive (\w+) (.+)$/gm)];
  const isCurrent = archives.some(([, digest = '']) => checksums.value.imageArchives.includes(digest));
  const staleArchives = isCurrent ? [] : archives.map(([, , path = '']) => path);
  if (isStaged || !request.builds) return { ...found, staleArchives };
  request.progress(`Downloading k3s ${version}.`);
  const binary = await request.releases.binary(version, architecture);
  if (binary.kind === 'unknown') return blocked(binary.cause === 'outage' ? 'outage' : 'download', binary.why);
  request.progress(`Copying k3s ${version} to ${installation.name}.`);
  const failure = await stage(installation, version, binary.value, checksums.value.binary);
  return failure === null ? { ...found, staleArchives } : blocked('staging', failure);
}

async function violatesPin(installation: Installation, version: string): Promise<boolean> {
  const { pin } = installation;
  return pin !== undefined && (await callFunction(installation, version, 'next_digest')).trim() !== pin.sha256;
}

/** The new binary is taken to be as large as the old one. The three directories often share a file system. */
function describeLackOfSpace(output: string, size: number, isStaged: boolean): string | null {
  const copy = isStaged ? 0 : size;
  // upgrade-binary.sh prints the directory of the binary, the data directory and `UPLOADS`, in this order.
  const needs = [copy, UNPACKED_RATIO * size, copy];
  const directories = [...output.matchAll(/^free (\d+) (\d+) (.+)$/gm)].map(([, device, free, path], index) => ({
    device,
    path,
    free: Number(free) * 1024,
    needed: needs[index] ?? 0,
  }));
  for (const { device, path, free } of directories) {
    const needed = directories.filter((each) => each.device === device).reduce((sum, each) => sum + each.needed, 0);
    if (free < needed)
      return `${path} has ${formatBytes(free)} free, and the upgrade needs ${formatBytes(needed)} there`;
  }
  return null;
}

/** Returns the failure, if any. */
async function stage(
  installation: Installation,
  version: string,
  binary: Buffer,
  digest: string,
): Promise<string | null> {
  const upload = `${UPLOADS}/fleet-role-upload.${randomUUID()}`;
  const sent = await installation.connection.send(upload, binary, UPLOAD_SECONDS);
  if (sent.kind !== 'done') return describeFailure(sent);
  try {
    await callFunction(installation, version, 'stage', upload, digest);
    return null;
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
    return error instanceof CommandError ? error.output : error.message.replace(/\.$/, '');
  }
}

/** An upgrade's restart, and whether the installed binary is one on which k3s does not come up. */
interface Replacement {
  readonly version: string;
  readonly keepsRelease?: string | undefined;
  readonly isCrashing: boolean;
}

/** Verifies the staged binary against the inventory's checksum, and returns the script that installs it. */
export async function prepareInstallScript(
  installation: Installation,
  { version, keepsRelease = '', isCrashing }: Replacement,
): Promise<string> {
  if (await violatesPin(installation, releaseOf(version)))
    throw new HostError(
      `The binary of k3s ${version} is missing or does not match ${K3S_SHA256}. Run the upgrade again.`,
    );
  return functionScript(
    installation,
    releaseOf(version),
    'install_staged',
    isCrashing ? 'crashing' : 'other',
    keepsRelease,
  );
}
