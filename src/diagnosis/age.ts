/** A duration in its largest useful unit, such as `31 hours`. */
export function formatAge(seconds: number, round = Math.floor): string {
  const inUnits = (size: number, unit: string): string => {
    const number = round(seconds / size);
    return `${number} ${unit}${number === 1 ? '' : 's'}`;
  };
  if (seconds >= 2 * 86_400) return inUnits(86_400, 'day');
  if (seconds >= 2 * 3600) return inUnits(3600, 'hour');
  return seconds >= 60 ? inUnits(60, 'minute') : inUnits(1, 'second');
}
