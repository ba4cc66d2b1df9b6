/** How the command line and the monitor show the run of a schedule. */

/** Formats a run as `2030-01-31 09:00`, in the schedule's time zone and not in the reader's. */
export function formatRun(run: string): string {
  return run.slice(0, 19).replace('T', ' ').replace(/:00$/, '');
}
