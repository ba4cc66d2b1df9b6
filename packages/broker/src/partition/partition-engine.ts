/** Creates the engine of a partition. Its state starts empty, and reads entities that are not in memory from the checkpoints. */
import { Engine, EngineState, type EngineEnvironment, type StateSettings } from '@grevy/engine';
import type { Checkpoints } from '@grevy/store';
import { STATE_BUDGET_BYTES } from '../limits.js';
import { ColdEntities } from './cold-entities.js';

export interface PartitionEngine {
  readonly engine: Engine;
  readonly coldEntities: ColdEntities | undefined;
}

interface PartitionEngineOptions {
  readonly environment: EngineEnvironment;
  readonly checkpoints: Checkpoints | undefined;
  readonly state?: StateSettings | undefined;
}

export function newPartitionEngine({
  checkpoints,
  environment,
  state: settings,
}: PartitionEngineOptions): PartitionEngine {
  const coldEntities = checkpoints === undefined ? undefined : new ColdEntities(checkpoints);
  const state = new EngineState(environment.partitionId, {
    ...settings,
    budgetBytes: settings?.budgetBytes ?? STATE_BUDGET_BYTES,
    tracksChanges: checkpoints !== undefined,
    ...(coldEntities === undefined ? {} : { coldReader: (table, key) => coldEntities.read(table, key) }),
  });
  passEmptyCheckpoint(state);
  return { engine: new Engine(state, environment), coldEntities };
}

/**
 * Runs an empty checkpoint to warm up V8. V8 optimizes on the assumption that fields which have never changed are constants.
 * Without this, the first real checkpoint would change such fields and deoptimize the code of all tables, which causes a stall
 * under load.
 */
function passEmptyCheckpoint({ tables }: EngineState): void {
  tables.beginCheckpoint();
  tables.nextChanges(1);
  tables.endCheckpoint(true);
}
