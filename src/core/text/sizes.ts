export const MIB = 2 ** 20;
const GIB = 2 ** 30;

/** Formats a size with at most four digits, such as `1.5 MiB`, `512 MiB` or `1.6 GiB`. */
export function formatBytes(bytes: number): string {
  if (bytes >= GIB) return `${(bytes / GIB).toFixed(1)} GiB`;
  return `${Number((bytes / MIB).toFixed(bytes < 10 * MIB ? 1 : 0))} MiB`;
}
