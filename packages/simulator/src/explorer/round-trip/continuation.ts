/**
 * Runs a partition and the partition that was imported from it side by side, to compare their records. Both process the source's
 * later commands with the same times and key counter, so timing cannot cause a difference.
 */
import { Engine, type EngineEnvironment, type EngineState, NO_JOB_STREAMS } from '@grevy/engine';
import { type AnyRecord, LATEST_RECORD_FORMAT, recordToJsonIn } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { Violation } from '../oracle.js';
import { compareStates } from './compared-tables.js';

/**
 * The value types whose commands are left out when the source partition and its imported copy are run side by side. IMPORT
 * commands belong to a later export. SCALE commands copy cluster variables with their keys, which may differ between the two.
 */
const UNFOLLOWED: readonly string[] = ['IMPORT', 'SCALE'];

export class Continuation {
  readonly #source: Engine;
  readonly #twin: Engine;

  constructor(source: EngineState, twin: EngineState, environment: EngineEnvironment) {
    const engineOf = (state: EngineState) =>
      new Engine(state, { ...environment, jobStreams: NO_JOB_STREAMS, random: seededRandom(1) });
    this.#source = engineOf(source);
    this.#twin = engineOf(twin);
    twin.keys.restore(source.keys.counter);
  }

  /**
   * Processes the commands among the source partition's later records on both sides, and throws a `Violation` if the results
   * differ.
   */
  follow(records: readonly AnyRecord[]): void {
    for (const command of records) {
      if (
        command.recordType !== 'COMMAND' ||
        command.processedInBatch ||
        UNFOLLOWED.includes(command.valueType)
      )
        continue;
      const [own = [], other = []] = [this.#source, this.#twin].map(
        (engine) => engine.process(command, command.position + 1, command.timestamp).records,
      );
      for (let index = 0; index < Math.max(own.length, other.length); index++) {
        const [one, two] = [own[index], other[index]];
        if (textOf(one) === textOf(two)) continue;
        throw new Violation(
          `round trip: both sides go on alike, but not with ${kindOf(one)}`,
          `after ${kindOf(command)}\nsource: ${textOf(one)}\ntwin: ${textOf(two)}`,
        );
      }
    }
    compareStates(this.#source.state, this.#twin.state, 'at the end');
  }
}

function kindOf(record: AnyRecord | undefined): string {
  return record === undefined ? 'nothing' : `${record.valueType} ${record.intent}`;
}

function textOf(record: AnyRecord | undefined): string {
  return record === undefined ? 'no record' : recordToJsonIn(LATEST_RECORD_FORMAT, record);
}
