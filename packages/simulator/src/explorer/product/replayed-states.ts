/** For each partition, the state that results from applying its log from the beginning. */
import { Replay, type ReplayedBatch } from '@grevy/broker';
import { Engine, type EngineEnvironment, EngineState } from '@grevy/engine';

export class ReplayedStates {
  readonly #replays = new Map<number, Replay>();

  /** Returns the state after replaying a partition's whole log. Only the batches that are new since the last call are applied. */
  after(batches: readonly ReplayedBatch[], environment: EngineEnvironment): EngineState {
    const { partitionId } = environment;
    const replay =
      this.#replays.get(partitionId) ?? new Replay(new Engine(new EngineState(partitionId), environment));
    this.#replays.set(partitionId, replay);
    const lastApplied = batches.findLastIndex(({ firstPosition }) => firstPosition <= replay.position);
    for (const batch of batches.slice(lastApplied + 1)) replay.apply(batch);
    return replay.engine.state;
  }
}
