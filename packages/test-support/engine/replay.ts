// Replays the log of a driver into a new engine.
import type { EngineState } from '../../engine/src/index.js';
import type { EngineDriver } from './engine-driver.js';

/** The state after the first records of the log, or after all of them. */
export function replayedState(driver: EngineDriver, records = driver.records.length): EngineState {
  return driver.replayed(records).state;
}
