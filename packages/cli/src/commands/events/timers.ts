/** `grevy timers`: shows the timers of a process instance, fires one, or gives it another due date. */
import type { ChangedTimer, Items, ProcessInstance, WaitState } from '@grevy/api';
import type { RestClient } from '../../rest/rest-client.js';
import { parseDuration } from '../../terminal/duration.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { formatDate } from '../../terminal/format-date.js';
import { isInt64, keyArgument } from '../../terminal/key-argument.js';
import { lineWidth, printResult, type OutputOptions } from '../../terminal/output.js';
import { tableText, type Column } from '../../terminal/table.js';

interface RescheduleOptions extends OutputOptions {
  readonly at?: string;
  readonly in?: string;
}

type WaitingTimer = Extract<WaitState['reason'], { kind: 'TIMER' }> & { readonly waitingElementId: string };

const COLUMNS: readonly Column<WaitingTimer>[] = [
  { title: 'KEY', cell: (row) => row.timerKey },
  { title: 'EVENT', cell: (row) => row.targetElementId, canBeCut: true },
  { title: 'WAITS AT', cell: (row) => row.waitingElementId, canBeCut: true },
  { title: 'DUE', cell: (row) => formatDate(row.dueDate) },
  { title: 'REPETITIONS', cell: (row) => (row.repetitions === -1 ? 'unlimited' : String(row.repetitions)) },
];

export async function listTimers(key: string, rest: RestClient, options: OutputOptions): Promise<void> {
  const items = await timersOf(key, rest);
  const text =
    items.length === 0 ? 'The instance waits for no timer.' : tableText(COLUMNS, items, lineWidth());
  printResult(options, text, { items });
}

async function timersOf(key: string, rest: RestClient): Promise<readonly WaitingTimer[]> {
  const path = `/process-instances/${keyArgument(key)}`;
  // Fetch the instance first, so that an unknown key gives an error instead of an empty list.
  await rest.send<ProcessInstance>('GET', path);
  const waiting = await rest.send<Items<WaitState>>('GET', `/grevy${path}/waiting-reasons`);
  return waiting.items.flatMap(({ reason, elementId }) =>
    reason.kind === 'TIMER' ? [{ ...reason, waitingElementId: elementId }] : [],
  );
}

export async function fireTimer(
  key: string,
  timer: string | undefined,
  rest: RestClient,
  options: OutputOptions,
): Promise<void> {
  const { path, body } = await addressOf(key, timer, rest);
  const fired = await rest.send<ChangedTimer>('POST', `${path}/firing`, body);
  printResult(options, `Fired the timer ${fired.elementId}`, fired);
}

export async function rescheduleTimer(
  key: string,
  timer: string | undefined,
  rest: RestClient,
  options: RescheduleOptions,
): Promise<void> {
  const { path, body } = await addressOf(key, timer, rest);
  const moved = await rest.send<ChangedTimer>('POST', `${path}/rescheduling`, {
    ...body,
    dueDate: dueDateOf(options),
  });
  printResult(options, `The timer ${moved.elementId} is due ${formatDate(moved.dueDate)}`, moved);
}

/**
 * Returns the path and body of a request that addresses one timer.
 * @param timer the ID of an element, or the key of a timer
 */
async function addressOf(
  key: string,
  timer: string | undefined,
  rest: RestClient,
): Promise<{ readonly path: string; readonly body: object }> {
  if (timer === undefined || !isInt64(timer)) {
    return { path: `/grevy/process-instances/${keyArgument(key)}/timers`, body: { elementId: timer } };
  }
  // Check that the timer belongs to the given instance, so that a mistyped timer key cannot change a timer of another instance.
  if ((await timersOf(key, rest)).some(({ timerKey }) => timerKey === timer))
    return { path: `/grevy/timers/${timer}`, body: {} };
  throw new CommandFailure(`The process instance ${key} has no timer with the key ${timer}.`);
}

function dueDateOf({ at, in: delay }: RescheduleOptions): string {
  if (at !== undefined && delay === undefined) return at;
  if (delay === undefined || at !== undefined) {
    throw new UsageFailure('Give either --at with a date and time, or --in with a duration');
  }
  try {
    return new Date(Date.now() + parseDuration(delay)).toISOString();
  } catch {
    throw new UsageFailure(`--in needs a duration such as 90m or 48h, but got "${delay}"`);
  }
}
