/**
 * Checks what is due and writes its commands (spec 10 §1.6). The engine decides what is due; this decides when to check.
 *
 * Invariants:
 *  1. Each kind of check has at most COMMANDS_PER_CHECK unprocessed timers, jobs or messages on the log, so other
 *     commands get their turn however much work is due at once.
 *  2. No check runs while no work is scheduled, so an idle partition costs nothing.
 *  3. During a hold nothing is due. The partition only repeats unanswered commands, and reports its active jobs (spec 37 §4).
 *  4. No wake-up is lost: due work has a command on the log, is found by a check that is planned, or rests (resting-work.ts).
 */
import {
  distributionsToResend,
  dueKeysOf,
  SCHEDULED_KINDS,
  type DistributionCycles,
  type Engine,
  type EngineState,
} from '@grevy/engine';
import { invariant, type AnyRecord } from '@grevy/protocol';
import { COMMANDS_PER_CHECK, DISTRIBUTION_CHECK_MS, DUE_DATE_RESOLUTION_MS } from '../limits.js';
import { BatchOperationScheduler } from './batch-operation-scheduler.js';
import type { CheckOutlet } from './check-outlet.js';
import { DEFAULT_CHECKS, type CheckSettings } from './check-settings.js';
import type { DeliveryBarrier } from './command-exchange.js';
import { DrainingCheck } from './draining-check.js';
import { JobQueueCheck } from './job-queue-check.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';
import { ReleasePace } from './release-pace.js';
import { RestingWork } from './resting-work.js';
import { SubscriptionRepeater } from './subscription-repeater.js';

const NO_PAUSE = new Period(0, { nowMs: 0, monotonicMs: 0 });

type CheckName = keyof typeof SCHEDULED_KINDS;

/**
 * One pass of a scheduled check over all work that is due. A check writes only a limited number of commands at a time, so a pass
 * may take several runs.
 */
interface Pass {
  /** The keys of the timers, jobs or messages for which this pass has written commands that are not processed yet. */
  readonly waiting: Set<number>;
  isUnfinished: boolean;
}

export class ScheduledChecks {
  readonly #passes = new Map<CheckName, Pass>();
  /** The checks that have more due work, and may continue because their earlier commands have been processed. */
  readonly #continuing = new Set<CheckName>();
  readonly #distributionCycles: DistributionCycles = new Map();
  /**
   * Reports whether another partition has processed the distributed commands that were sent before the last redistribution check.
   */
  #distributionBarrier: DeliveryBarrier;
  readonly #distributions: Period;
  readonly #jobTimeouts: Period;
  /** The period of the message expiry check, which also releases idempotency keys. */
  readonly #messageExpiry: Period;
  readonly #releasePace: ReleasePace;
  readonly #state: EngineState;
  readonly #repeater: SubscriptionRepeater;
  readonly #batchOperations: BatchOperationScheduler;
  readonly #draining: DrainingCheck;
  readonly jobQueues: JobQueueCheck;
  /** The earliest due date of a timer or a job backoff, and the minimum pause that must pass before the next check. */
  #next: { readonly dueDate: number; readonly pause: Period } | undefined;
  #resting: RestingWork;
  #wasOnHold: boolean;

  constructor(
    engine: Engine,
    private readonly outlet: CheckOutlet,
    private readonly settings: CheckSettings = DEFAULT_CHECKS,
    at: Moment,
    jobTimeoutGraceMs = 0,
  ) {
    const { state } = engine;
    this.#state = state;
    this.#resting = new RestingWork(state);
    this.#wasOnHold = state.imports.isOnHold;
    this.#distributionBarrier = outlet.barrier();
    this.#distributions = new Period(DISTRIBUTION_CHECK_MS, at);
    this.#jobTimeouts = new Period(settings.jobTimeoutPeriodMs, {
      nowMs: at.nowMs + jobTimeoutGraceMs,
      monotonicMs: at.monotonicMs + jobTimeoutGraceMs,
    });
    this.#messageExpiry = new Period(settings.messageExpiryPeriodMs, at);
    this.#releasePace = new ReleasePace(state.idempotencyKeys.table);
    this.#repeater = new SubscriptionRepeater(state, outlet, at);
    this.#batchOperations = new BatchOperationScheduler(state, outlet, at);
    this.#draining = new DrainingCheck(state, outlet, at);
    this.jobQueues = new JobQueueCheck(engine, outlet);
    this.dueAt(earlier(state.jobBackoffs.earliest, state.timers.dueDates.earliest), at);
  }

  /** Commands that are on the log and not yet processed, by intent. */
  get waitingCommands(): Readonly<Record<string, number>> {
    return Object.fromEntries(
      (Object.keys(SCHEDULED_KINDS) as CheckName[]).map((name) => [
        name,
        this.#passes.get(name)?.waiting.size ?? 0,
      ]),
    );
  }

  isResting(key: number): boolean {
    return this.#resting.has(key);
  }

  /** Milliseconds until it is time to check; undefined when nothing will be due. */
  restMs(at: Moment): number | undefined {
    const isDistributing = this.#state.pendingDistributions.size > 0 || this.#distributionCycles.size > 0;
    const restMs = Math.min(
      this.#state.imports.isOnHold ? Infinity : this.#restUntilDue(at),
      isDistributing ? this.#distributions.restMs(at) : Infinity,
      this.#repeater.restMs(at),
      this.jobQueues.restMs(at),
    );
    return restMs === Infinity ? undefined : restMs;
  }

  /** Schedules a check for this date, unless an earlier check is scheduled. */
  dueAt(dueDate: number | undefined, at: Moment): void {
    if (dueDate === undefined || (this.#next !== undefined && this.#next.dueDate <= dueDate)) return;
    const { dueDateResolutionMs = DUE_DATE_RESOLUTION_MS } = this.settings;
    this.#next = { dueDate, pause: new Period(dueDateResolutionMs, at) };
  }

  /**
   * Makes the next check try all due work again, including work that earlier checks have skipped. A restart has the same effect.
   */
  resumed(): void {
    this.#resting = new RestingWork(this.#state);
    const dueDate = earlier(this.#state.jobBackoffs.earliest, this.#state.timers.dueDates.earliest);
    this.#next = dueDate === undefined ? undefined : { dueDate, pause: NO_PAUSE };
  }

  /** Runs the checks whose time has come, which write or send the commands for due work. */
  check(at: Moment): void {
    this.jobQueues.check(at);
    if (this.#state.imports.isOnHold) {
      if (this.#distributions.isOver(at)) this.#repeatDistributions();
      return this.#repeater.check(at);
    }
    const continuing = [...this.#continuing];
    this.#continuing.clear();
    for (const name of continuing) this.#run(name, at);
    if (this.#distributions.isOver(at)) this.#repeatDistributions();
    if (this.#jobTimeouts.isOver(at)) this.#run('TIME_OUT', at);
    if (this.#messageExpiry.isOver(at)) {
      this.#run('EXPIRE', at);
      // The RELEASE check frees expired idempotency keys. A new pass over the keys begins only if none is running, because a
      // running pass continues by itself, as fast as `#releasePace` allows.
      if (!this.#passes.has('RELEASE')) {
        this.#releasePace.beginPass();
        this.#run('RELEASE', at);
      }
    }
    if (this.#releasePace.resumes(at)) this.#run('RELEASE', at);
    this.#repeater.check(at);
    this.#batchOperations.check(at);
    this.#draining.check(at);
    if (this.#restUntilDueDate(at) === 0) this.#checkDueDates(at);
  }

  /**
   * Must be called after an operator has banned an instance, because no command is processed for that. The ban may free a slot
   * under a job policy's limit, or end the last instance of a definition that is waiting to be deleted.
   */
  instanceBanned(): void {
    this.jobQueues.checkAll();
    this.#draining.stateChanged();
  }

  /**
   * Updates the scheduled checks after a command. It must be called for each command that the last iteration of the processing
   * loop has handled.
   */
  commandProcessed(command: AnyRecord): void {
    const { isOnHold } = this.#state.imports;
    // An import creates timers and jobs without announcing their due dates to this scheduler. So everything is checked again when
    // the import has ended.
    if ((this.#wasOnHold || command.valueType === 'IMPORT') && !isOnHold) this.resumed();
    if (command.valueType === 'PURGE') this.resumed();
    this.#wasOnHold = isOnHold;
    this.#repeater.stateChanged();
    this.#draining.stateChanged();
    this.#batchOperations.commandProcessed(command);
  }

  /** Must be called before the next command is processed, because it reads the effect of this command from the state. */
  batchWritten(command: AnyRecord, records: readonly AnyRecord[], at: Moment): void {
    this.jobQueues.batchWritten(command, records, at);
    if (this.#resting.noteChanges(records)) this.dueAt(at.nowMs, at);
    if (command.sourceRecordPosition !== -1 || !isCheck(command.intent)) return;
    const name = command.intent;
    const pass = this.#passes.get(name);
    if (pass === undefined) return;
    const kind = SCHEDULED_KINDS[name];
    for (const key of dueKeysOf(command)) {
      const work = pass.waiting.delete(key) ? kind.workOf(this.#state, key) : undefined;
      if (work === undefined) continue;
      if (work.dueDate <= at.nowMs) this.#resting.add(key, kind, work, at);
      // The work is no longer due, because the clock was set back while the command waited. It is scheduled again.
      else if (hasDueDates(name)) this.dueAt(work.dueDate, at);
    }
    if (pass.waiting.size > 0) return;
    if (!pass.isUnfinished) this.#passes.delete(name);
    else if (name !== 'RELEASE' || !this.#releasePace.pauses(at)) this.#continuing.add(name);
  }

  #restUntilDue(at: Moment): number {
    if (this.#continuing.size > 0) return 0;
    const { jobDeadlines, messages, idempotencyKeys } = this.#state;
    return Math.min(
      this.#restUntilDueDate(at),
      restUntil(jobDeadlines.earliest, this.#jobTimeouts, at),
      restUntil(messages.deadlines.earliest, this.#messageExpiry, at),
      this.#releasePace.restMs(at) ?? restUntil(idempotencyKeys.deadlines.earliest, this.#messageExpiry, at),
      this.#batchOperations.restMs(at),
      this.#draining.restMs(at),
    );
  }

  #restUntilDueDate(at: Moment): number {
    return Math.min(restUntil(this.#next?.dueDate, this.#next?.pause, at), this.#resting.restMs(at));
  }

  #repeatDistributions(): void {
    for (const command of distributionsToResend(this.#state, this.#distributionCycles)) {
      if (this.#distributionBarrier(command.partitionId)) this.outlet.send(command);
    }
    this.#distributionBarrier = this.outlet.barrier();
  }

  #checkDueDates(at: Moment): void {
    this.#next = undefined;
    this.#resting.wake(at);
    this.#run('RECUR_AFTER_BACKOFF', at);
    this.#run('TRIGGER', at);
  }

  #run(name: CheckName, at: Moment): void {
    const { nowMs } = at;
    const pass = this.#passes.get(name) ?? { waiting: new Set<number>(), isUnfinished: false };
    const limit = this.#limitOf(name) - pass.waiting.size;
    const isSkipped = (key: number) => pass.waiting.has(key) || this.#resting.has(key);
    const due = SCHEDULED_KINDS[name].findDue(this.#state, nowMs, limit, isSkipped);
    for (const key of due.commands.flatMap(dueKeysOf)) pass.waiting.add(key);
    invariant(pass.waiting.size <= COMMANDS_PER_CHECK, 'A check must not exceed its limit of commands');
    pass.isUnfinished = due.more;
    if (pass.waiting.size > 0) this.#passes.set(name, pass);
    else this.#passes.delete(name);
    if (due.commands.length > 0) this.outlet.write(due.commands);
    if (!hasDueDates(name)) return;
    // Only future due dates are scheduled here. Work that is already due is handled by the next run of the current pass.
    const { jobBackoffs, timers } = this.#state;
    this.dueAt(earlier(jobBackoffs.earliestAfter(nowMs - 1), timers.dueDates.earliestAfter(nowMs)), at);
  }

  #limitOf(name: CheckName): number {
    const { jobsPerTimeoutCheck, messagesPerExpiryCheck } = this.settings;
    if (name === 'TIME_OUT') return Math.min(jobsPerTimeoutCheck, COMMANDS_PER_CHECK);
    return name === 'EXPIRE' ? Math.min(messagesPerExpiryCheck, COMMANDS_PER_CHECK) : COMMANDS_PER_CHECK;
  }
}

/**
 * Returns the milliseconds until both the due date and the end of the pause have been reached, or Infinity if nothing is
 * scheduled.
 */
function restUntil(dueDate: number | undefined, pause: Period | undefined, at: Moment): number {
  if (dueDate === undefined || pause === undefined) return Infinity;
  return Math.max(dueDate - at.nowMs, pause.restMs(at));
}

function isCheck(intent: string): intent is CheckName {
  return intent in SCHEDULED_KINDS;
}

/**
 * Whether the check is scheduled for the exact due dates of its work, as for timers and retry backoffs. The other checks run
 * periodically.
 */
function hasDueDates(name: CheckName): boolean {
  return name === 'TRIGGER' || name === 'RECUR_AFTER_BACKOFF';
}

function earlier(a: number | undefined, b: number | undefined): number | undefined {
  return a === undefined || b === undefined ? (a ?? b) : Math.min(a, b);
}
