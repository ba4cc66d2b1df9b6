/** Makes a test of the records of a process instance, and tries whether it goes the same way. */

import { readsActors } from '../actor.js';
import { MAX_RECORDS_WITHOUT_REST } from '../limits.js';
import type { ProcessInstance } from '../process/process-instance.js';
import { RefusedStep, ScenarioEngine, type ScenarioResource } from '../scenario/scenario-engine.js';
import { observed, scenarioTest } from '../scenario/scenario-test.js';
import type { Step } from '../scenario/step.js';
import { countMissingValues, firstDifference } from './comparison.js';
import { readRecordLines, RecordLine } from './record-lines.js';
import { UNKNOWN_ACTORS_HINT } from './recorded-actors.js';
import { recordedInstances, type RecordedInstance } from './recorded-instance.js';
import { recordedResources } from './recorded-resources.js';
import { stepsOfRecords } from './steps-of-records.js';
import { candidateZones, isTimeZone } from './time-zones.js';

export interface ReplayOptions {
  /** Key of the instance; not needed if the file has only one. */
  readonly instanceKey?: string | undefined;
  /** Files for an instance whose records have none; these win over those in the records. */
  readonly resources?: readonly ScenarioResource[];
  /** What a file out of the records of this instance is called beside the test. */
  readonly nameOf?: (name: string, instanceKey: string) => string;
  /** What the test imports the test engine from; `@grevy/testing` by default. */
  readonly importFrom?: string | undefined;
  /** IANA zone of the server; by default one in which the replay matches the records. */
  readonly timeZone?: string | undefined;
}

export interface ReplayedInstance {
  readonly key: string;
  readonly processId: string;
  readonly resources: readonly ScenarioResource[];
  /** The zone of the replay and of the test. It need not be the server's, but gives the same results. */
  readonly timeZone: string;
  /** Of a test for Vitest. */
  readonly test: string;
  /** The number of the last line, if it was incomplete and has been skipped. */
  readonly truncatedLine?: number;
}

/** The file has several instances, or not the one that is asked for. */
export class UnknownInstance extends Error {
  override readonly name = 'UnknownInstance';
}

/**
 * @param text records as lines of JSON
 * @throws SyntaxError when they are none
 * @throws UnknownInstance when it is not clear which instance is meant
 * @throws RefusedStep when a test cannot repeat what has happened
 */
export function replay(text: string, options: ReplayOptions = {}): ReplayedInstance {
  const { records: all, truncatedLine } = readRecordLines(text);
  const instance = chosen(recordedInstances(all), options.instanceKey);
  const records = all.filter(({ partitionId }) => partitionId === instance.partitionId);
  const resources = options.resources ?? recordedResources(records, instance);
  if (resources.length === 0) {
    throw new RefusedStep(
      `The records do not hold the process '${instance.processId}'. Name its file as well.`,
    );
  }
  checkClusterVariables(resources);
  const { startMs, steps } = stepsOfRecords(records, instance, readsActors(resources));
  const recording = {
    records,
    instance,
    resources,
    startMs,
    steps,
    isTruncated: truncatedLine !== undefined,
  };
  const { replayed, timeZone } = bestReplay(recording, options);
  const { key, processId } = instance;
  const nameOf = options.resources === undefined ? options.nameOf : undefined;
  const test = scenarioTest({
    importFrom: options.importFrom,
    title: `goes as instance ${key} did`,
    processId,
    startMs,
    timeZone,
    paths: resources.map(({ name }) => nameOf?.(name, key) ?? name),
    steps,
    expectations: observed(replayed),
  });
  return {
    key,
    processId,
    resources,
    timeZone,
    test,
    ...(truncatedLine === undefined ? {} : { truncatedLine }),
  };
}

interface Recording {
  /** Of the instance's partition. */
  readonly records: readonly RecordLine[];
  readonly instance: RecordedInstance;
  readonly resources: readonly ScenarioResource[];
  readonly startMs: number;
  readonly steps: readonly Step[];
  readonly isTruncated: boolean;
}

interface Replay {
  readonly replayed: ProcessInstance;
  readonly timeZone: string;
  readonly records: readonly RecordLine[];
}

/**
 * Of the time zones in which the instance takes the recorded path, the first one that gives most of the recorded values.
 * @throws RefusedStep with the reason of the first zone, if there is none
 */
function bestReplay(recording: Recording, { timeZone, resources }: ReplayOptions): Replay {
  if (timeZone !== undefined && !isTimeZone(timeZone)) {
    throw new RefusedStep(`Expected a time zone such as Europe/Berlin, but was '${timeZone}'.`);
  }
  const { records, instance } = recording;
  const own = records.filter((record) => instance.keys.has(record.text('processInstanceKey')));
  const lacksActors = readsActors(recording.resources) && !recording.steps.some((step) => 'as' in step);
  const hint =
    (resources === undefined ? '' : ' The files may not be those with which it ran.') +
    (lacksActors ? UNKNOWN_ACTORS_HINT : '');
  let best: { readonly replay: Replay; readonly missing: number } | undefined;
  let refusal: RefusedStep | undefined;
  for (const zone of timeZone === undefined ? candidateZones(own) : [timeZone]) {
    try {
      const replay = replayIn(zone, recording, hint);
      const missing = countMissingValues(own, replay.records);
      if (missing === 0) return replay;
      if (best === undefined || missing < best.missing) best = { replay, missing };
    } catch (error) {
      if (!(error instanceof RefusedStep)) throw error;
      refusal ??= error;
    }
  }
  if (best !== undefined) return best.replay;
  throw refusal ?? new Error('Expected at least one time zone to be tried.');
}

/** @throws RefusedStep if the instance does not take the recorded path */
function replayIn(timeZone: string, recording: Recording, hint: string): Replay {
  const { records: recorded, instance, resources, startMs, steps, isTruncated } = recording;
  const engine = new ScenarioEngine({
    startMs,
    zone: timeZone,
    maxRecordsWithoutRest: MAX_RECORDS_WITHOUT_REST,
  });
  engine.deploy(resources);
  const hasListenerJobs = recorded.some((record) => record.text('jobKind') === 'EXECUTION_LISTENER');
  const hasAdHocRecords = recorded.some((record) => record.text('bpmnElementType') === 'AD_HOC_SUB_PROCESS');
  for (const step of steps) {
    engine.play(step);
    if (!hasListenerJobs) rejectListeners(engine);
    if (!hasAdHocRecords) rejectAdHocSubProcesses(engine);
  }
  const replayed = engine.instance(instance.processId);
  const events = engine.partition.records.filter(({ recordType }) => recordType === 'EVENT');
  const records = events.map((event) => new RecordLine(event));
  const difference = firstDifference(
    { records: recorded, instanceKey: instance.key },
    { records, instanceKey: replayed?.key },
    isTruncated,
  );
  if (replayed !== undefined && difference === undefined) return { replayed, timeZone, records };
  throw new RefusedStep(
    `The replay goes another way: the recorded instance came to '${difference?.recorded}', the replay to '${difference?.replayed}'.${hint}`,
  );
}

/** @throws RefusedStep if a file reads them: the records of an instance do not say which values they had */
function checkClusterVariables(resources: readonly ScenarioResource[]): void {
  const reader = resources.find(({ content }) =>
    /\bcamunda\s*\.\s*vars\b/.test(new TextDecoder().decode(content)),
  );
  if (reader === undefined) return;
  throw new RefusedStep(
    `'${reader.name}' reads cluster variables, whose values the records of an instance do not have. ` +
      'Write the test by hand, with engine.setClusterVariable.',
  );
}

/** The record format 8.3 leaves the jobs of listeners out, so nothing would ever complete them. */
function rejectListeners({ partition }: ScenarioEngine): void {
  for (const [, { value }] of partition.state.jobs.entries()) {
    if (value.jobKind !== 'EXECUTION_LISTENER') continue;
    throw new RefusedStep(
      `'${value.elementId}' has an execution listener, but the records have no jobs of listeners. ` +
        'Write them with the setting grevy.exporting.recordFormat set to 8.9.',
    );
  }
}

/** The record format 8.3 leaves out what workers and clients have told an ad-hoc sub-process. */
function rejectAdHocSubProcesses({ partition }: ScenarioEngine): void {
  for (const [, { value, childCount }] of partition.state.elementInstances.entries()) {
    if (value.bpmnElementType !== 'AD_HOC_SUB_PROCESS' || childCount > 0) continue;
    throw new RefusedStep(
      `'${value.elementId}' is an ad-hoc sub-process, but the records do not say what was activated in it. ` +
        'Write them with the setting grevy.exporting.recordFormat set to 8.9.',
    );
  }
}

function chosen(instances: readonly RecordedInstance[], key: string | undefined): RecordedInstance {
  const [first, second] = instances;
  const found = key === undefined ? first : instances.find(({ keys }) => keys.has(key));
  if (found !== undefined && (key !== undefined || second === undefined)) return found;
  if (first === undefined)
    throw new UnknownInstance('These records tell of no process instance from its start.');
  const listed = instances.slice(-MAX_LISTED_INSTANCES).map((each) => `  ${each.key}  ${each.processId}`);
  throw new UnknownInstance(
    [
      key === undefined
        ? 'The file has several instances. Name one:'
        : `The file has no instance ${key}. It has:`,
      ...listed,
    ].join('\n'),
  );
}

/** The newest ones. */
const MAX_LISTED_INSTANCES = 20;
