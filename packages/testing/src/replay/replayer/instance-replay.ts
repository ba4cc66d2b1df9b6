/**
 * Replays one process instance in step with its recorded events (ADR 219). An event that was caused from outside becomes a
 * command. For every other event, the replay's engine runs until it has written a matching event, in any order. Wherever the
 * original engine was idle, the replay's engine must be idle too, and have written no extra events.
 */
import {
  NO_KEY,
  type AnyRecord,
  type JsonText,
  type Key,
  type RecordOf,
  type ValueType,
} from '@grevy/protocol';
import { append } from '@grevy/protocol/grouping';
import { MAX_SURPLUS_EVENTS } from '../../limits.js';
import {
  clipped,
  comparedValueOf,
  contrast,
  isIntermediate,
  isSameJson,
  mismatchOf,
  sentence,
  signatureOf,
  wordsOf,
} from './compared-events.js';
import { commandOf, startOf, type InputContext } from './input-commands.js';
import { checkMigration, checkSurplus, hiddenCausesOf, requireRecords } from './missing-records.js';
import { NotRepeatable, type Difference, type Outcome, type Place } from './outcome.js';
import { kindOf } from './recorded-batches.js';
import type { Recording } from './recording.js';
import { draft, FailedCommand, type ReplayEngine } from './replay-engine.js';
import type { SourceFacts } from './source-facts.js';
import type { UsedDefinitions } from './used-definitions.js';
import type { VolatileResult } from './volatile-results.js';

export interface ReplayConditions {
  /**
   * Whether the replay assumes that two recorded batches ran concurrently if their timestamps are close. In that case, follow-up
   * commands of the first batch may have run after the second batch. The replay has to guess the order of the commands from their
   * events.
   */
  readonly assumesRaces: boolean;
  /**
   * If set, the replay checks only the path through the process. A generated test needs this, because its engine computes its own
   * values and may run ahead of the recording. Only events of `valueTypes` must match, and additional events are checked only at
   * the end.
   */
  readonly pathOnly?: { readonly valueTypes: readonly ValueType[]; readonly mayGoFurther: boolean };
}

/** An event with the element that was running when it was written. */
interface Placed {
  readonly event: AnyRecord;
  readonly place: Place;
}

class Differs extends Error {
  constructor(readonly difference: Difference) {
    super(difference.summary);
  }
}

/** The longest time that a follow-up command is assumed to wait for processing. */
const RACE_MS = 5_000;

const RECORDS_MISSING =
  'Some of its records are missing: later ones refer to an element, a job or a task that never began.';

export class InstanceReplay implements InputContext {
  readonly events: readonly AnyRecord[];
  readonly definitions: UsedDefinitions;
  readonly facts: SourceFacts;
  readonly engine: ReplayEngine;
  readonly results = new Map<AnyRecord, VolatileResult>();
  readonly #recording: Recording;
  readonly #ownKeys = new Map<Key, Key>([[NO_KEY, NO_KEY]]);
  /** The replay's events that no recorded event has matched yet, in order. `#bySignature` indexes the same events. */
  readonly #unmatched = new Set<Placed>();
  readonly #bySignature = new Map<string, Placed[]>();
  /** Recorded variables that were written before their scope was activated, keyed by the scope's key. */
  readonly #early = new Map<Key, Placed[]>();
  /** The last values of the variables, by scope and name. */
  readonly #recordedValues = new Map<string, JsonText>();
  readonly #ownValues = new Map<string, JsonText>();
  readonly #settings = new Set<AnyRecord>();
  readonly #assumesRaces: boolean;
  readonly #pathOnly: ReplayConditions['pathOnly'];
  #current: Placed;
  #ownPlace: Place;
  #lastMatchedPosition = 0;
  /**
   * The first event of the recorded batch that is being replayed. It is set only until the replay has found the command that
   * caused the batch.
   */
  #uncaused: AnyRecord | undefined;

  constructor(recording: Recording, engine: ReplayEngine, { assumesRaces, pathOnly }: ReplayConditions) {
    this.#pathOnly = pathOnly;
    this.#assumesRaces = assumesRaces;
    const { start } = recording;
    ({ events: this.events, definitions: this.definitions, facts: this.facts } = this.#recording = recording);
    this.#current = { event: start, place: start.value };
    this.#ownPlace = start.value;
    this.engine = engine;
    engine.onEvent = (event) => this.#addOwn(event);
  }

  /** The recorded event that the replay has reached. */
  get current(): Placed {
    return this.#current;
  }

  run(): Outcome {
    try {
      this.#playAll();
    } catch (error) {
      if (error instanceof Differs) return error.difference;
      if (!(error instanceof FailedCommand)) throw error;
      const kind = kindOf(this.#current.event);
      return this.#difference(this.#current.place, `Grevy rejects the step that led to ${kind}`, {
        recorded: `writes ${kind}`,
        replayed: `rejects the command: ${clipped(error.message)}`,
      });
    }
    const isRunning = this.engine.state.elementInstances.has(this.#recording.start.key);
    const hasRecordedResults = [...this.results.values()].some(({ difference }) => difference !== undefined);
    return { verdict: 'alike', isRunning, hasRecordedResults, notCompared: [] };
  }

  readonly ownKey = (recordedKey: Key): Key => {
    const key = this.#ownKeys.get(recordedKey);
    if (key === undefined) throw new NotRepeatable(RECORDS_MISSING);
    return key;
  };

  #playAll(): void {
    const { batches, start } = this.#recording;
    for (const [index, batch] of batches.entries()) {
      const { events, inputs, beginsAtRest } = batch;
      const mayRace = this.#assumesRaces && events[0].timestamp - this.#current.event.timestamp < RACE_MS;
      if (index > 0 && beginsAtRest && !mayRace && this.#pathOnly === undefined) this.#comeToRest();
      checkMigration(batch);
      // Note whether the command that caused this recorded batch is still unknown. It is known if one of the batch's events shows
      // an external command. CANCELED events do not count, because both a cancellation and a modification write them.
      this.#uncaused =
        index > 0 && [...inputs].every(({ intent }) => intent === 'CANCELED') ? events[0] : undefined;
      this.engine.beginBatch(index);
      this.#applySettings(events[0]);
      if (index === 0) this.engine.start(startOf(start, this));
      for (const event of events) {
        this.#current = { event, place: placeOf(event, this.#current.place) };
        const command = inputs.has(event) ? commandOf(event, this) : undefined;
        if (command !== undefined) this.engine.send(command, event.sender);
        this.#match(this.#current);
      }
    }
    if (this.#pathOnly?.mayGoFurther !== true) this.#comeToRest(true);
  }

  #isRequired({ valueType }: AnyRecord): boolean {
    return this.#pathOnly?.valueTypes.includes(valueType) ?? true;
  }

  #applySettings(event: AnyRecord): void {
    for (const change of this.facts.settingsAt(event)) {
      if (!this.#settings.has(change)) this.engine.apply(change);
      this.#settings.add(change);
    }
  }

  #addOwn(written: AnyRecord): void {
    const event = written.valueType === 'VARIABLE' ? this.#withWholeValue(written) : written;
    const place = (this.#ownPlace = placeOf(event, this.#ownPlace));
    const signature = signatureOf(event);
    if (signature === undefined || isRewrite(event, this.#ownValues)) return;
    if (event.intent === 'SEQUENCE_FLOW_TAKEN' && !this.facts.hasSequenceFlows) return;
    const placed = { event, place };
    append(this.#bySignature, `${signature.ownerKey} ${signature.text}`, placed);
    if (!isIntermediate(event) && this.#isRequired(event)) this.#unmatched.add(placed);
  }

  /** Restores a variable's whole value, because the record of a long list contains only the changed item (ADR 244). */
  #withWholeValue(event: RecordOf<'VARIABLE'>): AnyRecord {
    const whole =
      event.intent === 'ITEM_UPDATED' ? this.engine.state.variables.singles.get(event.key)?.value : undefined;
    return whole === undefined ? event : { ...event, value: { ...event.value, value: whole } };
  }

  #match(recorded: Placed): void {
    const { event, place } = recorded;
    const signature = signatureOf(event);
    if (signature === undefined) return;
    if (event.valueType === 'VARIABLE' && !this.#ownKeys.has(signature.ownerKey)) {
      this.#early.set(signature.ownerKey, [...(this.#early.get(signature.ownerKey) ?? []), recorded]);
      return;
    }
    if (isRewrite(event, this.#recordedValues)) return;
    const id = `${this.ownKey(signature.ownerKey)} ${signature.text}`;
    // The source installation reopens a message subscription if its instance was suspended when a message arrived. The replay
    // need not write a matching event for that.
    const isReopened = event.valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' && this.#ownKeys.has(event.key);
    if ((isReopened || !this.#isRequired(event)) && !this.#bySignature.has(id)) return;
    const volatile = this.definitions.volatileAt(place);
    const isVolatile = event.valueType === 'VARIABLE' && volatile?.variables.has(event.value.name) === true;
    // A nondeterministic expression may by chance have given the replay the value that the variable already had. The replay then
    // writes no variable event, so its current value is compared with the recorded event instead.
    const unchanged = isVolatile && !this.#bySignature.has(id) ? this.#ownVariable(event) : undefined;
    if (unchanged !== undefined) return this.#compare(recorded, unchanged);
    const isCause = this.#assumesRaces
      ? (command: AnyRecord) => leadsTo(command, event, this.ownKey(signature.ownerKey))
      : undefined;
    while (!this.#bySignature.has(id)) if (!this.#step(isCause)) this.#reportMissing(recorded);
    const own = this.#take(id);
    if (own === undefined) return;
    this.#uncaused = undefined;
    if (this.#pathOnly === undefined) this.#compare(recorded, own);
    if (event.valueType !== 'VARIABLE') this.#ownKeys.set(event.key, own.key);
    const early = event.intent === 'ELEMENT_ACTIVATING' ? this.#early.get(event.key) : undefined;
    for (const variable of early ?? []) this.#match(variable);
    if (early !== undefined) this.#early.delete(event.key);
  }

  #take(id: string): AnyRecord | undefined {
    const same = this.#bySignature.get(id);
    const own = same?.shift();
    if (same?.length === 0) this.#bySignature.delete(id);
    if (own === undefined) return undefined;
    this.#unmatched.delete(own);
    this.#lastMatchedPosition = own.event.position;
    return own.event;
  }

  /**
   * Compares a recorded event with the replay's matching event. A mismatch at a nondeterministic element does not stop the
   * replay: it continues with the recorded value, and volatile-results.ts checks the mismatch later.
   */
  #compare({ event, place }: Placed, own: AnyRecord): void {
    const mismatch = mismatchOf(event, own);
    const difference =
      mismatch === undefined
        ? undefined
        : this.#difference(place, mismatch, {
            recorded: contrast(event, own),
            replayed: contrast(own, event),
          });
    const element = this.definitions.volatileAt(place);
    const value = element && comparedValueOf(own);
    if (element !== undefined && value !== undefined)
      this.results.set(event, { element, own: value, difference });
    if (difference === undefined) return;
    if (element === undefined) throw new Differs(difference);
    const variable = this.#ownVariable(event);
    if (variable === undefined || event.valueType !== 'VARIABLE') return;
    const taken = { ...variable.value, value: event.value.value };
    this.engine.apply(draft('VARIABLE', 'UPDATED', variable.key, taken));
    this.#ownValues.set(`${taken.scopeKey} ${taken.name}`, taken.value);
  }

  /** Returns the replay's current value of a recorded variable, as a record. */
  #ownVariable(event: AnyRecord): RecordOf<'VARIABLE'> | undefined {
    if (event.valueType !== 'VARIABLE') return undefined;
    const scopeKey = this.ownKey(event.value.scopeKey);
    const { state } = this.engine;
    const variable = state.localVariable(scopeKey, event.value.name);
    const processInstanceKey = state.elementInstances.get(scopeKey)?.value.processInstanceKey;
    if (variable === undefined || processInstanceKey === undefined) return undefined;
    return {
      ...event,
      key: variable.key,
      value: { ...event.value, scopeKey, processInstanceKey, value: variable.value },
    };
  }

  #step(isPreferred?: (command: AnyRecord) => boolean): boolean {
    return this.#unmatched.size <= this.events.length + MAX_SURPLUS_EVENTS && this.engine.step(isPreferred);
  }

  #comeToRest(isAtEnd = false): void {
    while (this.#step());
    const surplus = this.#firstSurplus();
    if (surplus === undefined) {
      if (this.#early.size > 0) throw new NotRepeatable(RECORDS_MISSING);
      return;
    }
    const { event } = this.#current;
    const hasEnded = event.key === this.#recording.start.key && /COMPLETED|TERMINATED/.test(event.intent);
    if (
      isAtEnd &&
      !hasEnded &&
      this.facts.isAtEnd(event) &&
      surplus.event.position > this.#lastMatchedPosition
    ) {
      throw new NotRepeatable('The records end in the middle of one of its steps.');
    }
    // The replay has written an event that the recording lacks. Before reporting that, check that the source exports events of
    // this type. If it does not, the recorded instance may have had the same event, such as an incident.
    requireRecords(this.facts, surplus.event, surplus.event.valueType);
    this.#reportSurplus(surplus);
  }

  /**
   * Returns the replay's first event that has no recorded counterpart.
   * @throws NotRepeatable if the source does not export such events
   */
  #firstSurplus(): Placed | undefined {
    const [surplus] = this.#unmatched;
    if (surplus !== undefined) checkSurplus(this.facts, surplus.event, surplus.place);
    return surplus;
  }

  #reportSurplus({ event, place }: Placed): never {
    const details = { recorded: 'does not', replayed: sentence(event), replayedNextId: enteredBy(event) };
    throw new Differs(this.#difference(place, `Only Grevy ${wordsOf(event).action}`, details));
  }

  #reportMissing({ event, place }: Placed): never {
    const instead = this.#firstSurplus();
    // The recorded instance terminates here, but the replay does not. The cause may be an instruction, given at the start, to
    // terminate after a certain element. Only the creation record shows that, so check that the source exports such records.
    const { start } = this.#recording;
    if (event.key === start.key && event.intent === 'ELEMENT_TERMINATING')
      requireRecords(this.facts, start, 'PROCESS_INSTANCE_CREATION');
    if (this.#uncaused !== undefined)
      requireRecords(
        this.facts,
        event,
        ...(instead === undefined ? hiddenCausesOf(this.#uncaused) : [instead.event.valueType]),
      );
    if (instead !== undefined && instead.event.position < this.#lastMatchedPosition)
      this.#reportSurplus(instead);
    const { action } = wordsOf(event);
    const recorded = { recorded: sentence(event), recordedNextId: enteredBy(event) };
    // A recorded event has no match, and the replay has written another event. They are reported as one difference only if they
    // seem related. That is so if they are at the same element, if the replay's event is an incident, or if the recorded event
    // enters the next element. Otherwise the replay's event probably belongs to a parallel branch.
    const isRelated =
      instead?.place.elementId === place.elementId ||
      instead?.event.valueType === 'INCIDENT' ||
      enteredBy(event) !== undefined;
    if (instead === undefined || !isRelated) {
      throw new Differs(
        this.#difference(place, `Only the source ${action}`, { ...recorded, replayed: 'does not' }),
      );
    }
    const summary = `Grevy ${wordsOf(instead.event).action} where the source ${action}`;
    const replayed = { replayed: sentence(instead.event), replayedNextId: enteredBy(instead.event) };
    throw new Differs(
      this.#difference(instead.event.valueType === 'INCIDENT' ? instead.place : place, summary, {
        ...recorded,
        ...replayed,
      }),
    );
  }

  #difference(
    place: Place,
    summary: string,
    details: Omit<Difference, 'verdict' | 'place' | 'summary' | 'position' | 'timestamp'>,
  ): Difference {
    const { position, timestamp } = this.#current.event;
    return { verdict: 'different', place, summary, position, timestamp, ...details };
  }
}

/** Returns the element that an event belongs to. A taken sequence flow or a written variable belongs to the preceding element. */
function placeOf(event: AnyRecord, before: Place): Place {
  if (event.valueType === 'PROCESS_INSTANCE')
    return event.value.bpmnElementType === 'SEQUENCE_FLOW' ? before : event.value;
  if (event.valueType !== 'JOB' && event.valueType !== 'USER_TASK') return before;
  const { processDefinitionVersion: version, elementId } = event.value;
  return event.intent === 'ERROR_THROWN' ? before : { ...event.value, version, elementId };
}

/**
 * Whether processing the command would write the recorded event.
 * @param ownerKey the owner key of the event's signature, translated to the replay's keys
 */
function leadsTo(command: AnyRecord, event: AnyRecord, ownerKey: Key): boolean {
  if (command.valueType !== 'PROCESS_INSTANCE' || event.valueType !== 'PROCESS_INSTANCE') return false;
  if (event.intent === 'ELEMENT_COMPLETING')
    return command.intent === 'COMPLETE_ELEMENT' && command.key === ownerKey;
  if (event.intent === 'ELEMENT_TERMINATING')
    return command.intent === 'TERMINATE_ELEMENT' && command.key === ownerKey;
  const { elementId, flowScopeKey, parentElementInstanceKey } = command.value;
  const isThere =
    elementId === event.value.elementId &&
    (flowScopeKey > 0 ? flowScopeKey : parentElementInstanceKey) === ownerKey;
  return event.intent === 'ELEMENT_ACTIVATING' && command.intent === 'ACTIVATE_ELEMENT' && isThere;
}

/**
 * Whether the event sets a variable to the value that it already has. Such events are not compared. If only the order of an
 * object's properties differs, one engine may write the event while the other does not.
 */
function isRewrite(event: AnyRecord, values: Map<string, JsonText>): boolean {
  if (event.valueType !== 'VARIABLE') return false;
  const { scopeKey, name, value } = event.value;
  const previous = values.get(`${scopeKey} ${name}`);
  values.set(`${scopeKey} ${name}`, value);
  return previous !== undefined && isSameJson(previous, value);
}

function enteredBy(event: AnyRecord): string | undefined {
  const isEntry = event.intent === 'SEQUENCE_FLOW_TAKEN' || event.intent === 'ELEMENT_ACTIVATING';
  return event.valueType === 'PROCESS_INSTANCE' && isEntry ? event.value.elementId : undefined;
}
