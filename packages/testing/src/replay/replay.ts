/** Makes a test of the records of a process instance: the replayer drives an engine that writes the test (ADR 219). */
import { keyToText } from '@grevy/protocol';
import { xmlText } from '@grevy/xml';
import { readsActors } from '../actor.js';
import { MAX_TEST_SEEDS } from '../limits.js';
import { RefusedStep, type ScenarioResource } from '../scenario/scenario-engine.js';
import { observed, testText } from '../scenario/scenario-test.js';
import { isDownload } from './downloaded-records.js';
import { readRecordLines } from './record-lines.js';
import { chosenStart, recordingOf } from './recorded-instance.js';
import { InstanceReplay } from './replayer/instance-replay.js';
import { checkClusterVariables } from './replayer/missing-records.js';
import { NotRepeatable } from './replayer/outcome.js';
import { ReplayAttempts } from './replayer/replay-attempts.js';
import { TestWriter, type TestSource } from './test-writer.js';
import { candidateZones, countMissingValues, isTimeZone } from './time-zones.js';

export interface ReplayOptions {
  /** Key of the instance; not needed if the file has only one. */
  readonly instanceKey?: string | undefined;
  /** Model files to deploy. They override the files in the records, and are needed if the records have none. */
  readonly resources?: readonly ScenarioResource[];
  /** Returns the name under which a file from the records is saved next to the test. */
  readonly nameOf?: (name: string, instanceKey: string) => string;
  /** The module from which the test imports the test engine. The default is `@grevy/testing`. */
  readonly importFrom?: string | undefined;
  /** The server's IANA time zone. By default a zone is chosen in which the replay matches the records. */
  readonly timeZone?: string | undefined;
}

export interface ReplayedInstance {
  readonly key: string;
  readonly processId: string;
  readonly resources: readonly ScenarioResource[];
  /** The zone of the replay and of the test. It need not be the server's, but gives the same results. */
  readonly timeZone: string;
  /** The source code of a Vitest test that repeats this instance. */
  readonly test: string;
  /** The number of the last line, if it was incomplete and has been skipped. */
  readonly truncatedLine?: number;
}

/**
 * Generates a test from the records of an instance.
 * @param text the records as JSON lines
 * @throws SyntaxError if the text is not valid records
 * @throws UnknownInstance when it is not clear which instance is meant
 * @throws RefusedStep when a test cannot repeat what has happened
 */
export function replay(text: string, options: ReplayOptions = {}): ReplayedInstance {
  const { records: all, truncatedLine } = readRecordLines(text);
  const start = chosenStart(all, options.instanceKey);
  const records = all.filter(({ partitionId }) => partitionId === start.partitionId);
  const [key, processId] = [keyToText(start.key), start.value.bpmnProcessId];
  const { resources: givenFiles, nameOf, importFrom } = options;
  const pathOf = (name: string): string => (givenFiles === undefined ? (nameOf?.(name, key) ?? name) : name);
  try {
    const recording = recordingOf(records, start, givenFiles);
    const source = { recording, records, givenFiles, pathOf };
    const { writer, timeZone, seed } = bestAttempt(source, options.timeZone, truncatedLine !== undefined);
    const { startMs, lines, resources, instance } = writer;
    const settings = recording.definitions.runsUserTasksAsJobs ? { runUserTasksAsJobs: true } : undefined;
    const test = testText(
      {
        importFrom,
        title: `goes as instance ${key} did`,
        processId,
        startMs,
        timeZone,
        expectations: observed(instance),
      },
      lines,
      { seed: seed === 1 ? undefined : seed, settings },
    );
    const imports = test.includes('readFileSync(new URL(') ? "import { readFileSync } from 'node:fs';\n" : '';
    return {
      key,
      processId,
      resources,
      timeZone,
      test: imports + test,
      ...(truncatedLine === undefined ? {} : { truncatedLine }),
    };
  } catch (cause) {
    if (!(cause instanceof NotRepeatable)) throw cause;
    // The error message advises passing the models with `--models`, but that option exists only together with `--all`. When a
    // single instance is replayed, the model files are plain arguments, so the advice is reworded.
    throw new RefusedStep(cause.message.replace('with --models', 'as well'), { cause });
  }
}

interface Attempt {
  readonly writer: TestWriter;
  readonly timeZone: string;
  readonly seed: number;
  /** A description of where the test leaves the recorded path, or undefined if it follows the path. */
  readonly deviation: string | undefined;
}

/** Matches the expressions that depend on the time zone: clock functions, dates and cron expressions. */
const READS_ZONE = /\b(?:now|today|date|time)\s*\(|@(?:"|&)|time(?:Date|Cycle|Duration)|taskSchedule/;

/**
 * Replays in the candidate time zones. Among those that follow the recorded path, returns the first that reproduces the most
 * recorded values.
 * @throws RefusedStep with the first zone's failure, if no zone follows the path
 */
function bestAttempt(source: TestSource, givenZone: string | undefined, isTruncated: boolean): Attempt {
  if (givenZone !== undefined && !isTimeZone(givenZone)) {
    throw new RefusedStep(`Expected a time zone such as Europe/Berlin, but was '${givenZone}'.`);
  }
  const { events } = source.recording;
  const first = attempt(source, givenZone ?? 'UTC', 1, isTruncated);
  const reads = (pattern: RegExp): boolean =>
    first.writer.resources.some(({ content }) => pattern.test(xmlText(content)));
  const missingIn = ({ writer, deviation }: Attempt): number =>
    deviation === undefined ? countMissingValues(events, writer.records) : Infinity;
  let best = first;
  const seeds = reads(/\brandom\s+number\b/) ? MAX_TEST_SEEDS : 1;
  for (let seed = 2; best.deviation !== undefined && seed <= seeds; seed++)
    best = attempt(source, first.timeZone, seed, isTruncated);
  for (const zone of givenZone === undefined && reads(READS_ZONE) ? candidateZones(events) : []) {
    if (missingIn(best) === 0) break;
    const other = zone === first.timeZone ? best : attempt(source, zone, best.seed, isTruncated);
    if (missingIn(other) < missingIn(best)) best = other;
  }
  if (best.deviation === undefined) return best;
  throw new RefusedStep(
    `The replay goes another way. ${first.deviation}${hintFor(source, first, givenZone)}`,
  );
}

function attempt(source: TestSource, timeZone: string, seed: number, mayGoFurther: boolean): Attempt {
  const writer = new TestWriter(source, timeZone, seed);
  // Incidents are not compared if the records were downloaded, because such records lack the open incidents. Nor are they
  // compared if the user has given model files, because those are often meant to fix the incidents.
  const comparesIncidents = source.givenFiles === undefined && !isDownload(source.records);
  const valueTypes = comparesIncidents
    ? (['PROCESS_INSTANCE', 'INCIDENT'] as const)
    : (['PROCESS_INSTANCE'] as const);
  const replayer = new InstanceReplay(source.recording, writer, {
    assumesRaces: false,
    pathOnly: { valueTypes, mayGoFurther },
  });
  let deviation: string | undefined;
  try {
    const outcome = replayer.run();
    if (outcome.verdict === 'different')
      deviation = `At '${outcome.place.elementId}', the source ${outcome.recorded}, and the test ${outcome.replayed}.`;
  } catch (error) {
    if (!(error instanceof RefusedStep || error instanceof NotRepeatable)) throw error;
    deviation = `It stops at '${replayer.current.place.elementId}'${error instanceof RefusedStep ? `: ${error.message}` : ''}.`;
  }
  return { writer, timeZone, seed, deviation };
}

/**
 * Returns a hint that explains why the generated test deviates from the recorded path.
 * @throws NotRepeatable if missing records are the reason
 */
function hintFor(
  { recording, records, givenFiles }: TestSource,
  { writer }: Attempt,
  zone: string | undefined,
): string {
  if (readsActors(writer.resources) && recording.events.every(({ sender }) => sender === undefined)) {
    return (
      ' The model calls started by() or completed by(), and these records do not say who has acted.' +
      ' A download from the history never does; the file of "grevy start --records FILE" does.'
    );
  }
  checkClusterVariables(recording);
  if (givenFiles !== undefined) return ' The files may not be those with which it ran.';
  if (isDownload(records) || new ReplayAttempts(zone).outcomeOf(recording).verdict !== 'alike') return '';
  return ' Grevy repeats the instance, but a test cannot: its path depends on a race, on other instances, or on a definition that was deleted or is not in the records.';
}
