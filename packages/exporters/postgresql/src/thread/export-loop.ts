/**
 * A loop that exports several partitions in turn over one connection. Failures are reported and retried, and never end the loop.
 */
import { messageOf } from '@grevy/protocol/message-of';
import { sleep, SYSTEM_RUNTIME } from '@grevy/runtime';
import { Connection } from '../connection/connection.js';
import { ExportProblem } from '../errors.js';
import { FAILURES_BEFORE_BLOCKED, POLL_PERIOD_MS, RETRY_PAUSES_MS } from '../limits.js';
import type { PartitionExport, Role } from '../partition/partition-export.js';
import { installSchema } from '../schema/install-schema.js';
import type { ExportSettings } from '../settings.js';
import type { FromThread, LogLine } from './messages.js';

/** A partition's entry in an export loop. */
export interface Turn {
  readonly partitionId: number;
  readonly file: string;
  readonly exporter: PartitionExport;
  role: Role;
}

interface Failure {
  readonly count: number;
  readonly retryAtMs: number;
  /** The problem that blocks the export. It is undefined until enough consecutive attempts have failed. */
  readonly problem: ExportProblem | undefined;
}

export class ExportLoop {
  readonly turns = new Map<number, Turn>();
  readonly #failures = new WeakMap<Turn, Failure>();
  readonly #draining = new AbortController();
  readonly #running: Promise<void>;
  #connection: Connection | undefined;

  constructor(
    private readonly settings: ExportSettings,
    private readonly send: (message: FromThread) => void,
  ) {
    this.#running = Promise.resolve().then(() => this.#run());
  }

  /** Resolves when everything in the read model has been exported, or when its export has failed. */
  async drain(): Promise<void> {
    this.#draining.abort();
    await this.#running;
    this.#disconnect();
  }

  async #run(): Promise<void> {
    const { signal } = this.#draining;
    for (;;) {
      const isLastRound = signal.aborted;
      let hasMore = false;
      for (const turn of [...this.turns.values()]) hasMore = (await this.#take(turn)) || hasMore;
      if (hasMore) continue;
      if (isLastRound) return;
      await sleep(SYSTEM_RUNTIME, POLL_PERIOD_MS, signal);
    }
  }

  /** Runs one export step of a partition, and returns whether it has more to do at once. */
  async #take(turn: Turn): Promise<boolean> {
    const failure = this.#failures.get(turn);
    if (!this.#has(turn) || SYSTEM_RUNTIME.monotonicMs() < (failure?.retryAtMs ?? 0)) return false;
    try {
      const outcome = await turn.exporter.step(() => this.#connect(), turn.role);
      if (outcome === 'idle') return false;
      if (failure?.problem !== undefined) this.#log('info', turn, 'The export to PostgreSQL has resumed');
      this.#failures.delete(turn);
      this.#report(turn);
      return outcome === 'more';
    } catch (error) {
      // Disconnecting makes the next attempt check the schema again, and lets it reach another server.
      this.#disconnect();
      // A failure is ignored if the partition was removed meanwhile, because closing its file makes the step fail.
      if (this.#has(turn)) this.#fail(turn, failure, error);
      return false;
    }
  }

  #fail(turn: Turn, before: Failure | undefined, error: unknown): void {
    const count = (before?.count ?? 0) + 1;
    const cause =
      error instanceof ExportProblem
        ? error
        : new ExportProblem('The read model cannot be read.', messageOf(error));
    const problem = count >= FAILURES_BEFORE_BLOCKED ? cause : undefined;
    const pauseMs = RETRY_PAUSES_MS[Math.min(count, RETRY_PAUSES_MS.length) - 1] ?? 0;
    this.#failures.set(turn, { count, retryAtMs: SYSTEM_RUNTIME.monotonicMs() + pauseMs, problem });
    if (problem === undefined || problem.summary === before?.problem?.summary) return;
    this.#log(
      'error',
      turn,
      `The export to PostgreSQL is blocked. ${problem.message} The engine continues, and the export is retried.`,
    );
    this.#report(turn);
  }

  async #connect(): Promise<Connection> {
    if (this.#connection !== undefined) return this.#connection;
    const connection = (this.#connection = await Connection.open(this.settings.connection));
    const warning = await installSchema(connection, this.settings.schema);
    if (warning !== undefined) this.#log('warn', undefined, warning);
    return connection;
  }

  #disconnect(): void {
    this.#connection?.close();
    this.#connection = undefined;
  }

  #has(turn: Turn): boolean {
    return this.turns.get(turn.partitionId) === turn;
  }

  #report(turn: Turn): void {
    const { exportedPosition, isCopying } = turn.exporter;
    const problem = this.#failures.get(turn)?.problem?.summary;
    this.send({
      kind: 'report',
      report: { partitionId: turn.partitionId, exportedPosition, isCopying, problem },
    });
  }

  #log(level: LogLine['level'], turn: Turn | undefined, message: string): void {
    this.send({ kind: 'log', level, partitionId: turn?.partitionId, message });
  }
}
