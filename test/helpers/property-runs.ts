/** The number of cases for fast-check to generate. FLEET_ROLE_RUNS replaces it, for a longer search. */
export function propertyRuns(count: number): number {
  return Number(process.env.FLEET_ROLE_RUNS ?? count);
}
