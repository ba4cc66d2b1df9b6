/**
 * RUNTIME_INSTRUCTION INTERRUPTED: marks a process instance as interrupted, so that none of its elements continues (spec 30
 * §7.3).
 */
import type { Applier } from './applier.js';

export const instanceInterrupted: Applier<'RUNTIME_INSTRUCTION'> = (state, _key, { processInstanceKey }) => {
  const instructions = state.runtimeInstructions.getOrThrow(processInstanceKey);
  state.runtimeInstructions.put(processInstanceKey, { ...instructions, isInterrupted: true });
};
