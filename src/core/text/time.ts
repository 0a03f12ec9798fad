import { count } from './sentences.js';

/** Such as `2026-03-01 12:00:00 UTC`. */
export function formatTime(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

const MINUTE = 60;
const HOUR = 3600;
const DAY = 86_400;

/** A duration in its largest useful unit, such as `31 hours`. */
export function formatAge(seconds: number, round = Math.floor): string {
  if (seconds >= 2 * DAY) return count(round(seconds / DAY), 'day');
  if (seconds >= 2 * HOUR) return count(round(seconds / HOUR), 'hour');
  if (seconds >= MINUTE) return count(round(seconds / MINUTE), 'minute');
  return count(round(seconds), 'second');
}

/** Such as `48s`, `1m12s` or `60m`. */
export function formatDuration(seconds: number): string {
  const rounded = Math.round(seconds);
  const minutes = Math.floor(rounded / 60);
  const rest = rounded % 60;
  if (minutes === 0) return `${rest}s`;
  if (rest === 0) return `${minutes}m`;
  return `${minutes}m${String(rest).padStart(2, '0')}s`;
}
