// The CPU time of this process with all its threads, which is steadier than elapsed time on a shared machine.

/** Returns a function that gives the milliseconds used since this call. */
export function cpuTimer() {
  const before = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000;
  };
}

/** @param work is synchronous */
export function cpuMsDuring(work) {
  const cpuMs = cpuTimer();
  work();
  return cpuMs();
}
