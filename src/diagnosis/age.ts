import { count } from '../text/sentences.js';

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
