import type { SourceLocation } from '#core/messages/problem.js';
import type { Role } from '../fleet.js';

export const CHANGE_KINDS = [
  'promotion',
  'demotion',
  'rejoin',
  'join-url',
  'added',
  'removed',
  'renamed',
  'controller-on',
  'controller-off',
  'connection',
  'repaired',
] as const;

export type ChangeKind = (typeof CHANGE_KINDS)[number];

/** One change to a host between base and head. */
export interface Change {
  readonly host: string;
  readonly kind: ChangeKind;
  readonly cause: Cause;
  /** `from` is null for an added host, `to` for a removed one. */
  readonly role: { readonly from: Role | null; readonly to: Role | null };
  readonly joinUrl: { readonly from: string | null; readonly to: string | null };
}

/** The line that caused a change. It may belong to a group or to another host. */
export interface Cause extends SourceLocation {
  /** The commit that the file and line refer to. */
  readonly commit: 'base' | 'head';
  readonly reason: string;
  /** The host that the reason names, which need not be the one that changes. Null if it names none. */
  readonly subject: string | null;
}
