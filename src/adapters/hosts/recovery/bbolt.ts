// Tells whether etcd could open its database, from a few bytes of it.
//
// A bbolt file begins with two meta pages, which transactions overwrite in turn. bbolt uses the valid one with the
// later transaction, so one torn page does no harm. That page gives the number of pages in use and the root of the
// tree. Corruption further down the tree, or in etcd's write-ahead log, does not show here.
//
// The layout is that of `Page` and `Meta` in bbolt's internal/common, in the byte order of the machine.

/** What a file has at a position where a meta page may be. */
export interface MetaSample {
  readonly position: number;
  readonly page: Uint8Array;
  /** The header of the page that it names as the root. */
  readonly root: Uint8Array;
}

const HEADER = { id: 0, flags: 8, end: 16 };
const META = { magic: 16, version: 20, pageSize: 24, root: 32, pages: 56, transaction: 64, checksum: 72, end: 80 };
const MAGIC = 0xed0cdaed;
const VERSION = 2;
const [BRANCH, LEAF] = [1, 2];

interface Meta {
  readonly transaction: bigint;
  readonly usedBytes: number;
  readonly hasRoot: boolean;
}

export function isCorruptDatabase(samples: readonly MetaSample[], fileBytes: number): boolean {
  const [latest] = samples
    .flatMap((sample) => parseMeta(sample) ?? [])
    .toSorted((a, b) => Number(b.transaction - a.transaction));
  return latest === undefined || latest.usedBytes > fileBytes || !latest.hasRoot;
}

function parseMeta({ position, page, root }: MetaSample): Meta | null {
  if (page.length < META.end) return null;
  const [meta, header] = [viewOf(page), viewOf(root)];
  const isLittleEndian = meta.getUint32(META.magic, true) === MAGIC;
  const uint32 = (offset: number): number => meta.getUint32(offset, isLittleEndian);
  const uint64 = (offset: number): bigint => meta.getBigUint64(offset, isLittleEndian);
  const isValid =
    uint32(META.magic) === MAGIC &&
    uint32(META.version) === VERSION &&
    uint64(META.checksum) === fnv1a(page.subarray(META.magic, META.checksum));
  if (!isValid || ![0, uint32(META.pageSize)].includes(position)) return null;
  return {
    transaction: uint64(META.transaction),
    usedBytes: Number(uint64(META.pages)) * uint32(META.pageSize),
    hasRoot:
      root.length >= HEADER.end &&
      header.getBigUint64(HEADER.id, isLittleEndian) === uint64(META.root) &&
      [BRANCH, LEAF].includes(header.getUint16(HEADER.flags, isLittleEndian)),
  };
}

function viewOf({ buffer, byteOffset, byteLength }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, byteLength);
}

function fnv1a(bytes: Uint8Array): bigint {
  return bytes.reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n);
}
