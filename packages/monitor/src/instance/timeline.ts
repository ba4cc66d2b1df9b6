/**
 * The steps of an instance as a line. The slider moves from change to change, whereas bars are as long as the time that
 * they stand for. What the engine does at once, in the same millisecond, is one change.
 */
import type { InstanceStep } from '@grevy/api';
import { summaryOf } from '@grevy/api/error-messages';
import { entryOf, formatUnknownKind } from '@grevy/api/unknown-kind';

export interface Moment {
  /** Of the last record that belongs to it. */
  readonly position: number;
  readonly date: string | null;
  /** What happened, in words. */
  readonly text: string;
}

/** From which moment to which an element instance ran, as indexes of the moments. */
export interface Span {
  from: number;
  /** Undefined if it still runs. */
  to: number | undefined;
  readonly incidents: {
    readonly from: number;
    /** Undefined if it is not resolved. */ to: number | undefined;
  }[];
  /** Each failed try, those that left others included. */
  readonly failures: number[];
}

export interface Timeline {
  readonly moments: readonly Moment[];
  /** Where each moment lies in time, from 0 for the first to 1 for the last. */
  readonly offsets: readonly number[];
  /** By the key of the element instance. */
  readonly spans: ReadonlyMap<string, Span>;
}

/** Of several things that happen at once, the one that says most. */
const WEIGHT: Readonly<Record<InstanceStep['kind'], number>> = {
  INCIDENT_CREATED: 6,
  INCIDENT_RESOLVED: 5,
  JOB_FAILED: 4,
  ELEMENT_TERMINATED: 3,
  ELEMENT_STARTED: 2,
  ELEMENT_COMPLETED: 1,
  VARIABLE_SET: 0,
};

/** @param isRunning ends the line with the present */
export function timelineOf(
  steps: readonly InstanceStep[],
  isRunning: boolean,
  nameOf: (elementId: string) => string,
): Timeline {
  const moments: (Moment & { readonly weight: number })[] = [];
  const spans = new Map<string, Span>();
  for (const step of steps) {
    const { position, date, kind, elementInstanceKey: key } = step;
    const weight = entryOf(WEIGHT, kind, () => 0);
    const last = moments.at(-1);
    const moment = { position, date: date ?? last?.date ?? null, text: messageOf(step, nameOf), weight };
    if (last === undefined || (last.position !== position && last.date !== moment.date)) moments.push(moment);
    else moments[moments.length - 1] = weight >= last.weight ? moment : { ...last, position };
    if (key === null) continue;
    const at = moments.length - 1;
    if (kind === 'ELEMENT_STARTED') spans.set(key, { from: at, to: undefined, incidents: [], failures: [] });
    const span = spans.get(key);
    if (span === undefined) continue;
    if (kind === 'ELEMENT_COMPLETED' || kind === 'ELEMENT_TERMINATED') span.to = at;
    if (kind === 'INCIDENT_CREATED') span.incidents.push({ from: at, to: undefined });
    // The last failure of a job makes an incident at the same moment.
    if ((kind === 'INCIDENT_CREATED' || kind === 'JOB_FAILED') && span.failures.at(-1) !== at)
      span.failures.push(at);
    const incident = span.incidents.at(-1);
    if (kind === 'INCIDENT_RESOLVED' && incident !== undefined) incident.to = at;
  }
  if (isRunning) moments.push({ position: Number.MAX_SAFE_INTEGER, date: null, text: 'Now', weight: 0 });
  return { moments, offsets: offsetsOf(moments, isRunning), spans };
}

function offsetsOf(moments: readonly Moment[], isRunning: boolean): readonly number[] {
  const startMs = Date.parse(moments.find(({ date }) => date !== null)?.date ?? '');
  let elapsedMs = 0;
  const times = moments.map(({ date }, index) => {
    const ms = isRunning && index === moments.length - 1 ? Date.now() : Date.parse(date ?? '');
    // Some moments have no date, and a clock may be set back.
    if (ms - startMs > elapsedMs) elapsedMs = ms - startMs;
    return elapsedMs;
  });
  return times.map((ms) => ms / Math.max(1, elapsedMs));
}

function messageOf(
  { kind, elementId, text, retriesLeft }: InstanceStep,
  nameOf: (elementId: string) => string,
): string {
  const name = elementId === null ? text : nameOf(elementId);
  switch (kind) {
    case 'ELEMENT_STARTED':
      return `${name} started`;
    case 'ELEMENT_COMPLETED':
      return `${name} completed`;
    case 'ELEMENT_TERMINATED':
      return `${name} was canceled`;
    case 'JOB_FAILED':
      return `${name} failed, ${retriesLeft === 1 ? '1 retry' : `${retriesLeft ?? 0} retries`} left`;
    case 'INCIDENT_CREATED':
      return `${name}: ${summaryOf(text)}`;
    case 'INCIDENT_RESOLVED':
      return `${name}: incident resolved`;
    case 'VARIABLE_SET':
      return `${text} was set`;
    default:
      return `${name}: ${formatUnknownKind(kind)}`;
  }
}
