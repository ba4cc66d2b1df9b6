/**
 * Checks what is due and writes its commands (spec 10 §1.6). The engine decides what is due; this decides when to check.
 *
 * Invariants:
 *  1. Of each kind of check at most COMMANDS_PER_CHECK due things are on the log and not yet processed, so that other
 *     commands pass between them however many are due at once.
 *  2. While nothing will be due, no check runs: a partition at rest costs nothing.
 *  3. While the partition is on hold, nothing is due: it only repeats what is unanswered (spec 37 §4).
 */
import {
  dueJobBackoffs,
  dueJobTimeouts,
  distributionsToResend,
  dueKeysOf,
  dueTimers,
  expiredMessages,
  type DueCheck,
  type DistributionCycles,
  type Engine,
  type EngineState,
} from '@grevy/engine';
import type { AnyRecord } from '@grevy/protocol';
import { COMMANDS_PER_CHECK, DISTRIBUTION_CHECK_MS, DUE_DATE_RESOLUTION_MS } from '../limits.js';
import { BatchOperationScheduler } from './batch-operation-scheduler.js';
import type { CheckOutlet } from './check-outlet.js';
import { DEFAULT_CHECKS, type CheckSettings } from './check-settings.js';
import type { DeliveryBarrier } from './command-exchange.js';
import { DrainingCheck } from './draining-check.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';
import { SubscriptionRepeater } from './subscription-repeater.js';
import { TermCommands } from './term-commands.js';

/** The checks, by the intent of the commands they write. */
const CHECKS = {
  TIME_OUT: dueJobTimeouts,
  RECUR_AFTER_BACKOFF: dueJobBackoffs,
  TRIGGER: dueTimers,
  EXPIRE: expiredMessages,
} as const satisfies Readonly<Record<string, DueCheck>>;

const NO_PAUSE = new Period(0, { nowMs: 0, monotonicMs: 0 });

type CheckName = keyof typeof CHECKS;

/** One pass of a check over everything that is due, in as many runs as the limit makes of it. */
interface Pass {
  /** What the pass has written commands for; each comes once in a pass, also if it is refused and stays due. */
  readonly visited: Set<number>;
  /** How many of these commands are on the log and not yet processed. */
  waiting: number;
  isUnfinished: boolean;
}

export class ScheduledChecks {
  readonly #passes = new Map<CheckName, Pass>();
  /** Checks whose commands have been processed and that have more to write. */
  readonly #continuing = new Set<CheckName>();
  readonly #distributionCycles: DistributionCycles = new Map();
  /** Behind the distributions that the last cycle has seen. */
  #distributionBarrier: DeliveryBarrier;
  readonly #distributions: Period;
  readonly #jobTimeouts: Period;
  readonly #messageExpiry: Period;
  readonly #state: EngineState;
  readonly #termCommands: TermCommands;
  readonly #repeater: SubscriptionRepeater;
  readonly #batchOperations: BatchOperationScheduler;
  readonly #draining: DrainingCheck;
  /** The earliest date at which a timer or a backoff ends, and the pause before it is checked. */
  #next: { readonly dueDate: number; readonly pause: Period } | undefined;
  #wasOnHold: boolean;

  constructor(
    engine: Engine,
    private readonly outlet: CheckOutlet,
    private readonly settings: CheckSettings = DEFAULT_CHECKS,
    at: Moment,
  ) {
    const { state } = engine;
    this.#state = state;
    this.#wasOnHold = state.imports.isOnHold;
    this.#termCommands = new TermCommands(engine, outlet, at);
    this.#distributionBarrier = outlet.barrier();
    this.#distributions = new Period(DISTRIBUTION_CHECK_MS, at);
    this.#jobTimeouts = new Period(settings.jobTimeoutPeriodMs, at);
    this.#messageExpiry = new Period(settings.messageExpiryPeriodMs, at);
    this.#repeater = new SubscriptionRepeater(state, outlet, at);
    this.#batchOperations = new BatchOperationScheduler(state, outlet, at);
    this.#draining = new DrainingCheck(state, outlet, at);
    this.dueAt(earlier(state.jobBackoffs.earliest, state.timers.dueDates.earliest), at);
  }

  /** Commands that are on the log and not yet processed, by intent. */
  get waitingCommands(): Readonly<Record<string, number>> {
    return Object.fromEntries(
      (Object.keys(CHECKS) as CheckName[]).map((name) => [name, this.#passes.get(name)?.waiting ?? 0]),
    );
  }

  /** Milliseconds until it is time to check; undefined when nothing will be due. */
  restMs(at: Moment): number | undefined {
    const isDistributing = this.#state.pendingDistributions.size > 0 || this.#distributionCycles.size > 0;
    const restMs = Math.min(
      this.#state.imports.isOnHold ? Infinity : this.#restUntilDue(at),
      isDistributing ? this.#distributions.restMs(at) : Infinity,
      this.#termCommands.restMs(at),
      this.#repeater.restMs(at),
    );
    return restMs === Infinity ? undefined : restMs;
  }

  /** Something is due at this time; an earlier date moves the next check forward. */
  dueAt(dueDate: number | undefined, at: Moment): void {
    if (dueDate === undefined || (this.#next !== undefined && this.#next.dueDate <= dueDate)) return;
    const { dueDateResolutionMs = DUE_DATE_RESOLUTION_MS } = this.settings;
    this.#next = { dueDate, pause: new Period(dueDateResolutionMs, at) };
  }

  /** With the next check, timers that were refused are tried again, as after a restart. */
  resumed(): void {
    const dueDate = earlier(this.#state.jobBackoffs.earliest, this.#state.timers.dueDates.earliest);
    this.#next = dueDate === undefined ? undefined : { dueDate, pause: NO_PAUSE };
  }

  /** Writes and sends what is due, as far as it is time to check it. */
  check(at: Moment): void {
    this.#termCommands.check(at);
    if (this.#state.imports.isOnHold) {
      if (this.#distributions.isOver(at)) this.#repeatDistributions();
      return this.#repeater.check(at);
    }
    const continuing = [...this.#continuing];
    this.#continuing.clear();
    for (const name of continuing) this.#run(name, at);
    if (this.#distributions.isOver(at)) this.#repeatDistributions();
    if (this.#jobTimeouts.isOver(at)) this.#run('TIME_OUT', at);
    if (this.#messageExpiry.isOver(at)) this.#run('EXPIRE', at);
    this.#repeater.check(at);
    this.#batchOperations.check(at);
    this.#draining.check(at);
    if (restUntil(this.#next?.dueDate, this.#next?.pause, at) === 0) this.#checkDueDates(at);
  }

  /** No command is behind a ban by an operator, which may take the last instance from a draining definition. */
  instanceBanned(): void {
    this.#draining.stateChanged();
  }

  /** A command of the log was processed: the check that wrote it may go on. */
  commandProcessed(command: AnyRecord): void {
    const { isOnHold } = this.#state.imports;
    // An import announces no due dates.
    if ((this.#wasOnHold || command.valueType === 'IMPORT') && !isOnHold) this.resumed();
    this.#wasOnHold = isOnHold;
    this.#repeater.stateChanged();
    this.#draining.stateChanged();
    this.#batchOperations.commandProcessed(command);
    if (command.sourceRecordPosition !== -1 || !isCheck(command.intent)) return;
    const name = command.intent;
    const pass = this.#passes.get(name);
    if (pass === undefined) return;
    for (const key of dueKeysOf(command)) if (pass.visited.has(key)) pass.waiting -= 1;
    if (pass.waiting > 0) return;
    if (pass.isUnfinished) this.#continuing.add(name);
    else this.#passes.delete(name);
  }

  #restUntilDue(at: Moment): number {
    if (this.#continuing.size > 0) return 0;
    const { jobDeadlines, messages } = this.#state;
    return Math.min(
      restUntil(this.#next?.dueDate, this.#next?.pause, at),
      restUntil(jobDeadlines.earliest, this.#jobTimeouts, at),
      restUntil(messages.deadlines.earliest, this.#messageExpiry, at),
      this.#batchOperations.restMs(at),
      this.#draining.restMs(at),
    );
  }

  #repeatDistributions(): void {
    for (const command of distributionsToResend(this.#state, this.#distributionCycles)) {
      if (this.#distributionBarrier(command.partitionId)) this.outlet.send(command);
    }
    this.#distributionBarrier = this.outlet.barrier();
  }

  #checkDueDates(at: Moment): void {
    this.#next = undefined;
    this.#run('RECUR_AFTER_BACKOFF', at);
    this.#run('TRIGGER', at);
    // What was due and could not be written goes on by itself; what is due and refused waits for the next check.
    const { jobBackoffs, timers } = this.#state;
    const { nowMs } = at;
    this.dueAt(earlier(jobBackoffs.earliestAfter(nowMs - 1), timers.dueDates.earliestAfter(nowMs)), at);
  }

  #run(name: CheckName, { nowMs }: Moment): void {
    const pass = this.#passes.get(name) ?? { visited: new Set<number>(), waiting: 0, isUnfinished: false };
    const limit = this.#limitOf(name) - pass.waiting;
    const due = CHECKS[name](this.#state, nowMs, limit, (key) => pass.visited.has(key));
    for (const key of due.commands.flatMap(dueKeysOf)) {
      pass.visited.add(key);
      pass.waiting += 1;
    }
    pass.isUnfinished = due.more;
    if (pass.waiting > 0) this.#passes.set(name, pass);
    else this.#passes.delete(name);
    if (due.commands.length > 0) this.outlet.write(due.commands);
  }

  #limitOf(name: CheckName): number {
    const { jobsPerTimeoutCheck, messagesPerExpiryCheck } = this.settings;
    if (name === 'TIME_OUT') return Math.min(jobsPerTimeoutCheck, COMMANDS_PER_CHECK);
    return name === 'EXPIRE' ? Math.min(messagesPerExpiryCheck, COMMANDS_PER_CHECK) : COMMANDS_PER_CHECK;
  }
}

/** Milliseconds until something is due and the pause before the next check is over; infinite if nothing will be. */
function restUntil(dueDate: number | undefined, pause: Period | undefined, at: Moment): number {
  if (dueDate === undefined || pause === undefined) return Infinity;
  return Math.max(dueDate - at.nowMs, pause.restMs(at));
}

function isCheck(intent: string): intent is CheckName {
  return intent in CHECKS;
}

function earlier(a: number | undefined, b: number | undefined): number | undefined {
  return a === undefined || b === undefined ? (a ?? b) : Math.min(a, b);
}
