// Samples all programs of the benchmark with their child processes, and reads in their logs which transfers began again.
import { spawnSync } from 'node:child_process';
import { anonymousMbOf, cpuMsOf, writtenKbOf } from '../harness/process-usage.mjs';
import { running } from '../harness/server.mjs';

const SAMPLE_MS = 250;
const DOWNLOAD = /starts from a snapshot/g;
/** This also counts a compaction that has failed after its snapshot was stored. */
const FAILED_SNAPSHOT = /could not be compacted/g;
const HISTORY_PROGRESS = /Transferring the history of partition 1: (\d+) of/g;

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);

export const megabytesIn = (directory) => parseInt(spawnSync('du', ['-s', '-B1000000', directory]).stdout);

export class StepMeter {
  #beganMs = performance.now();
  /** By program, its usage when the step began and at the last sample. */
  #usage = new Map();
  #peak = { anonymousMb: 0 };
  #timer = setInterval(() => this.#sample(), SAMPLE_MS);

  constructor() {
    this.#sample();
    for (const [program, usage] of this.#usage)
      usage.first = { ...usage.last, logLength: program.log.length };
  }

  end() {
    clearInterval(this.#timer);
    this.#sample();
    const usages = [...this.#usage];
    const total = (name) => sum(usages.map(([, { first, last }]) => last[name] - first[name]));
    const logs = usages.map(([program, { first }]) => program.log.slice(first.logLength));
    return {
      seconds: Math.round((performance.now() - this.#beganMs) / 1000),
      ...this.#peak,
      cpuSeconds: Math.round(total('cpuMs') / 100) / 10,
      writtenMb: Math.round(total('writtenKb') / 1000),
      downloadedSnapshots: logs.filter((log) => log.match(DOWNLOAD)).length,
      restartedTransfers: sum(logs.map(restartsIn)),
    };
  }

  #sample() {
    for (const program of running) {
      try {
        const { pids } = program;
        const byProcessMb = pids.map(anonymousMbOf);
        if (sum(byProcessMb) > this.#peak.anonymousMb)
          this.#peak = { anonymousMb: sum(byProcessMb), byProcessMb };
        // Linux adds the written bytes of a child that has ended to those of its parent.
        const last = {
          cpuMs: sum(pids.map((pid) => cpuMsOf(pid, { withEndedChildren: true }))),
          writtenKb: sum(pids.map(writtenKbOf)),
        };
        this.#usage.set(program, {
          first: { cpuMs: 0, writtenKb: 0, logLength: 0 },
          ...this.#usage.get(program),
          last,
        });
      } catch (error) {
        // A process has just ended.
        if (!['ENOENT', 'ESRCH', 'EACCES'].includes(error.code)) throw error;
      }
    }
  }
}

function restartsIn(log) {
  const count = (pattern) => log.match(pattern)?.length ?? 0;
  const historyMb = [...log.matchAll(HISTORY_PROGRESS)].map(([, done]) => Number(done));
  const ofHistory = historyMb.filter((done, index) => done < historyMb[index - 1]).length;
  return Math.max(0, count(DOWNLOAD) - 1) + count(FAILED_SNAPSHOT) + ofHistory;
}
