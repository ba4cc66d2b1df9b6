/** Defines the interface of a zbctl command. */
import type { ActivatedJob, GrevyClient } from '@grevy/client';
import type { FlagValues } from '../terminal/flag-options.js';
import type { Flag } from '../terminal/flag.js';
import type { ProgressLine } from '../terminal/progress-line.js';

export interface ZbctlCommand {
  /** The words of the command, such as `cancel instance`. A top-level command has only one word. */
  readonly path: readonly [name: string] | readonly [group: string, name: string];
  /** The arguments as the usage line shows them; '' for none. */
  readonly usage: string;
  readonly summary: string;
  /** Help text, if it is more than the summary. */
  readonly description?: string;
  readonly flags: readonly Flag[];
  /** Flags that must be given. */
  readonly required?: readonly string[];
  /**
   * Validates the arguments, and returns the function that runs the command.
   * @throws ArgumentFailure if the arguments are wrong
   */
  prepare(args: readonly string[]): Run;
}

export type Run = (invocation: Invocation) => Promise<void>;

export interface Invocation {
  readonly flags: FlagValues;
  readonly client: GrevyClient;
  /** The timeout of each request, in ms. */
  readonly requestTimeoutMs: number;
  readonly progress: ProgressLine;
  /** Returns a note on the consequences of a failed job. Only `grevy` sets it, and `zbctl` prints no such note. */
  readonly failedJobNote?: (job: ActivatedJob) => Promise<string>;
}

/** A command was given the wrong arguments. Its usage is printed with this error. */
export class ArgumentFailure extends Error {
  override readonly name = 'ArgumentFailure';
}

/** A command has failed. The message has the wording of the original zbctl. */
export class ZbctlFailure extends Error {
  override readonly name = 'ZbctlFailure';
}

/** Returns how many milliseconds the gateway may keep a call waiting if it must respond within `deadlineMs`. */
export function waitingTimeMs(deadlineMs: number): number {
  const LONGEST_MARGIN_MS = 10_000;
  return Math.trunc(deadlineMs - Math.min(deadlineMs / 10, LONGEST_MARGIN_MS));
}

/**
 * Returns the client's deadline, in ms, for a call that waits at the gateway, such as a long poll. This is `deadlineMs` plus some
 * time for connecting, so that the response still arrives in time on a slow machine.
 */
export function waitingDeadlineMs(deadlineMs: number): number {
  const CONNECTING_MS = 2_000;
  return deadlineMs + CONNECTING_MS;
}

/** A command has failed and has already printed the reason. */
export class SilentFailure extends ZbctlFailure {
  constructor() {
    super('');
  }
}
