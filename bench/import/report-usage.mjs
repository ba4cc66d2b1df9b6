// Is loaded before a command, and writes its CPU time and its peak memory into USAGE_FILE when it ends.
import { writeFileSync } from 'node:fs';

process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const usage = {
    commandCpuMs: Math.round((userCPUTime + systemCPUTime) / 1_000),
    commandPeakMb: Math.round(maxRSS / 1_024),
  };
  writeFileSync(process.env.USAGE_FILE, JSON.stringify(usage));
});
