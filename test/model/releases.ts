import type { Inventory } from './events.js';

export const minorOf = (version: string): number => Number(version.split('.')[1]);

/** A newer release has a higher rank. */
export const rankOf = (version: string): number => minorOf(version) * 1000 + Number.parseInt(version.split('.')[2], 10);

/** The release that the inventory declares for a host; empty if it declares none. */
export const declaredFor = ({ version, versions }: Inventory, name: string): string =>
  versions?.[name] ?? version ?? '';
