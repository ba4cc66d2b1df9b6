/**
 * Retries a differing replay under other assumptions. Events do not show the server's time zone, the random numbers that a
 * condition drew, or the pending commands, so these have to be guessed.
 */
import { seededRandom } from '@grevy/runtime';
import { candidateZones } from '../time-zones.js';
import { MAX_DRAWS_PER_CONDITION, MAX_DRAWS_PER_INSTANCE, MAX_ZONE_SEARCHES } from '../../limits.js';
import { InstanceReplay } from './instance-replay.js';
import { checkBeginning, unseenParts } from './missing-records.js';
import { NotRepeatable, type Difference, type Outcome, type Place } from './outcome.js';
import type { Recording } from './recording.js';
import { ShadowEngine } from './shadow-engine.js';
import { compareResults, REASONS, type Probe } from './volatile-results.js';

/**
 * The values that `random()` returns in the first replay attempts. `undefined` means a seeded random value. The extremes 0 and
 * almost 1 are tried because a rare branch usually lies at one end of the range.
 */
const EXTREMES = [undefined, 0, 1 - Number.EPSILON];

export class ReplayAttempts {
  /** The time zone that most recently matched the records. */
  zone: string;
  /** The time zones that a search has found to match an instance's records. */
  readonly foundZones = new Set<string>();
  readonly #isZoneGiven: boolean;
  /** The number of unsuccessful time zone searches for each cause of a difference. */
  readonly #failedZoneSearches = new Map<string, number>();

  constructor(zone: string | undefined) {
    this.zone = zone ?? 'UTC';
    this.#isZoneGiven = zone !== undefined;
  }

  /**
   * Replays an instance, and retries under other assumptions if it differs.
   * @throws NotRepeatable if the records do not allow a replay
   */
  outcomeOf(recording: Recording): Outcome {
    const outcome = withFittingDraws(recording, this.zone);
    if (outcome.verdict !== 'different') return outcome;
    const raced = withFittingDraws(recording, this.zone, true);
    if (raced.verdict === 'alike') return raced;
    const { place } = outcome;
    const volatile = recording.definitions.volatileAt(place);
    if (volatile?.reads.has('actor') === true && !hasActors(recording)) {
      throw new NotRepeatable(
        `'${place.elementId}' asks who has acted, and only records with commands tell that.`,
      );
    }
    const dependsOnZone = volatile?.reads.has('clock') === true || outcome.summary.includes('due date');
    const best = dependsOnZone && !this.#isZoneGiven ? this.#inOtherZone(recording, outcome) : outcome;
    if (best.verdict === 'different') checkBeginning(recording);
    return best;
  }

  /**
   * Replays the instance in other time zones until one matches. If none does, returns the difference from the zone in which the
   * replay got furthest.
   */
  #inOtherZone(recording: Recording, first: Difference): Outcome {
    const { place, summary } = first;
    const cause = `${place.bpmnProcessId} ${place.elementId} ${summary}`;
    const failures = this.#failedZoneSearches.get(cause) ?? 0;
    if (failures >= MAX_ZONE_SEARCHES) return first;
    let furthest = first;
    for (const zone of candidateZones(recording.events)) {
      const outcome = withFittingDraws(recording, zone);
      if (outcome.verdict === 'different' && outcome.position > furthest.position) furthest = outcome;
      if (outcome.verdict !== 'alike') continue;
      this.foundZones.add((this.zone = zone));
      return outcome;
    }
    if (furthest === first) this.#failedZoneSearches.set(cause, failures + 1);
    return furthest;
  }
}

function withFittingDraws(recording: Recording, zone: string, assumesRaces = false): Outcome {
  /** Counts the attempts for each command that draws a random number, keyed by the command's number. */
  const attempts = new Map<number, number>();
  for (let total = 0; ; total++) {
    const { outcome, results, draws } = replayed(recording, { zone, assumesRaces, attempts });
    const replayWith = (probe: Probe) => replayed(recording, { zone, assumesRaces, attempts, probe }).results;
    const compared = (): Outcome => {
      const fields = compareResults(results, replayWith, hasActors(recording));
      if ('verdict' in fields) return fields;
      if (outcome.verdict !== 'alike') return outcome;
      const paths = draws
        .filter(({ place }) => recording.definitions.volatileAt(place)?.pathReads.has('chance'))
        .map(({ place }) => ({ place, subject: 'the path', reason: REASONS.chance }));
      const notCompared = [...unseenParts(recording), ...paths, ...fields];
      return { ...outcome, hasRecordedResults: outcome.hasRecordedResults || total > 0, notCompared };
    };
    if (outcome.verdict !== 'different') return compared();
    const { place } = outcome;
    // Redraw only a random number that was drawn at the element where the replay differs from the records. Numbers that were
    // drawn after the replay left the recorded path cannot be the cause.
    const atElement = draws.filter((draw) => draw.place.elementId === place.elementId);
    const command = (atElement.findLast(({ position }) => position < outcome.position) ?? atElement[0])
      ?.command;
    if (command === undefined || recording.definitions.volatileAt(place)?.pathReads.has('chance') !== true)
      return compared();
    const attempt = (attempts.get(command) ?? 0) + 1;
    if (attempt === MAX_DRAWS_PER_CONDITION || total === MAX_DRAWS_PER_INSTANCE) {
      throw new NotRepeatable(
        `The path behind '${place.elementId}' depends on a random number, and none that was tried leads the recorded way.`,
      );
    }
    attempts.set(command, attempt);
  }
}

interface Attempt {
  readonly zone: string;
  readonly assumesRaces: boolean;
  /**
   * For each command that uses random numbers, how often the replay has been retried with other numbers. The count is part of the
   * random seed, so each attempt is reproducible.
   */
  readonly attempts: ReadonlyMap<number, number>;
  readonly probe?: Probe;
}

function replayed(recording: Recording, { zone, assumesRaces, attempts, probe }: Attempt) {
  const draws: { readonly command: number; readonly place: Place; readonly position: number }[] = [];
  const generators = new Map<number, () => number>();
  const random = (command: number): number => {
    const attempt = attempts.get(command) ?? 0;
    const generator = generators.get(command) ?? seededRandom(command * MAX_DRAWS_PER_CONDITION + attempt);
    generators.set(command, generator);
    draws.push({ command, place: replay.current.place, position: replay.current.event.position });
    return EXTREMES[attempt] ?? generator();
  };
  const replay = new InstanceReplay(recording, new ShadowEngine(recording, { zone, random, probe }), {
    assumesRaces,
  });
  return { outcome: replay.run(), results: replay.results, draws };
}

function hasActors({ events }: Recording): boolean {
  return events.some(({ sender }) => sender !== undefined);
}
