/** The signals after which a run stops and cleans up. A terminal sends SIGHUP when it is closed. */
export const INTERRUPTS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
