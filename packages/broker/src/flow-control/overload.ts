/**
 * Sheds new work while it takes the time that workers need (spec 15 §7). A worker sends only as many commands as it has jobs, so
 * under the limit alone the starts would outnumber them, and the partition would only build a backlog.
 *
 * An overload begins with a probe without shedding, and shedding lasts only while the workers are faster than in that probe.
 * Workers that are slow for reasons of their own therefore hardly delay a bulk of starts.
 */
import { CONGESTION, OVERLOAD } from '../limits.js';

type Phase = keyof typeof OVERLOAD.phaseMs;

export class Overload {
  #seenAtMs = -Infinity;
  #acceptedAtMs = -Infinity;
  #completedAtMs = -Infinity;
  /** The share of recent new work that was slow beside other new work. */
  #congestedShare = 0;
  /** During a probe, the fewest open jobs so far. Afterwards, the number at which shedding holds them. */
  #jobLevel = 0;
  #phase: Phase = 'probe';
  #measured = { startMs: 0, endMs: 0, completedJobs: 0 };
  #probe = { endMs: 0, jobsPerSecond: 0 };

  /** @param wallOffsetMs the wall clock minus the monotonic clock */
  constructor(
    private readonly openJobs: () => number,
    private readonly wallOffsetMs: number,
  ) {}

  jobCompleted(monotonicMs: number): void {
    this.#completedAtMs = monotonicMs;
    this.#measured.completedJobs += 1;
  }

  newWorkAccepted(monotonicMs: number): void {
    this.#acceptedAtMs = monotonicMs;
  }

  /** A start is cheap beside the jobs that follow, so starts can crowd out the workers without ever reaching the limit. */
  newWorkProcessed(latencyMs: number, inFlight: number, monotonicMs: number): void {
    const isCongested = latencyMs >= CONGESTION.latencyMs && inFlight >= CONGESTION.inFlight;
    this.#congestedShare += (Number(isCongested) - this.#congestedShare) / CONGESTION.samples;
    if (this.#congestedShare > CONGESTION.share) this.seen(monotonicMs);
  }

  /** New work is rejected or congested. */
  seen(monotonicMs: number): void {
    if (this.#isOver(monotonicMs)) {
      this.#jobLevel = Infinity;
      this.#begin('probe', monotonicMs);
    } else if (monotonicMs >= this.#measured.endMs) {
      this.#begin(this.#endPhase(monotonicMs), monotonicMs);
    }
    if (!this.#isShedding) this.#jobLevel = Math.min(this.#jobLevel, this.openJobs());
    this.#seenAtMs = monotonicMs;
  }

  shedsNewWork(inFlight: number, monotonicMs: number): boolean {
    return (
      this.#isShedding &&
      !this.#isOver(monotonicMs) &&
      monotonicMs - this.#acceptedAtMs < OVERLOAD.newWorkIntervalMs &&
      this.openJobs() + inFlight >= this.#jobLevel
    );
  }

  get #isShedding(): boolean {
    return this.#phase === 'trial' || this.#phase === 'shedding';
  }

  #isOver(monotonicMs: number): boolean {
    return monotonicMs - this.#seenAtMs > OVERLOAD.breakMs;
  }

  /** A gateway sends rejected starts to the other partitions, so a trial may fail alone. All repeat theirs at the same wall time. */
  #begin(phase: Phase, startMs: number): void {
    const durationMs = OVERLOAD.phaseMs[phase];
    const earlyMs = phase === 'longProbe' ? (startMs + this.wallOffsetMs) % durationMs : 0;
    this.#phase = phase;
    this.#measured = { startMs, endMs: startMs + durationMs - earlyMs, completedJobs: 0 };
  }

  /** Returns the next phase. */
  #endPhase(monotonicMs: number): Phase {
    const jobsPerSecond = (this.#measured.completedJobs * 1_000) / (monotonicMs - this.#measured.startMs);
    if (!this.#isShedding) {
      const hasWorkers = monotonicMs - this.#completedAtMs < OVERLOAD.workerGoneMs;
      if (!hasWorkers || this.openJobs() <= this.#jobLevel + OVERLOAD.toleratedJobs) return 'probe';
      this.#probe = { endMs: monotonicMs, jobsPerSecond };
      this.#jobLevel = this.openJobs();
      return 'trial';
    }
    const helps = jobsPerSecond > this.#probe.jobsPerSecond * OVERLOAD.minGain + OVERLOAD.minJobsPerSecond;
    // Shedding causes rejections itself, so now and then the overload has to show without it.
    if (helps && monotonicMs - this.#probe.endMs < OVERLOAD.maxSheddingMs) return 'shedding';
    return this.#phase === 'trial' ? 'longProbe' : 'probe';
  }
}
