/**
 * Finds the process definitions that wait for their instances to end before they are deleted, and that have no running instance
 * left on this partition. Banned instances do not count as running (ADR 119).
 */
import { NO_KEY } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

export function drainedDefinitions(state: EngineState): readonly DueCommand[] {
  return state.drainingDefinitions.own
    .filter(({ processDefinitionKey }) => !state.hasRunningInstances(processDefinitionKey))
    .map((value) => ({ valueType: 'PROCESS_DRAINING', intent: 'END', key: NO_KEY, value }));
}
