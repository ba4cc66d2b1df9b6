/**
 * Handles an internal command whose result is too large for any record batch. The engine raises an incident on the process
 * instance and sets the command aside. The command is processed again when the incident is resolved (ADR 271).
 */
import { type Key, NO_KEY, owningInstanceOf } from '@grevy/protocol';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { Failure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { raiseIncident } from './incidents.js';
import { defer, isDeferrable } from '../instances/suspension.js';

/**
 * Raises an incident for the current command, which is too large, and defers the command if possible. Returns false and does
 * nothing if a client waits for the command, or if it has no process instance on this partition.
 */
export function deferOversizedCommand(processing: Processing): boolean {
  const { state, command } = processing;
  const processInstanceKey = owningInstanceOf(command) ?? NO_KEY;
  if (processing.hasRequest || !state.elementInstances.has(processInstanceKey)) return false;
  // The command is deferred until the incident is resolved, or else rejected. The engine's scheduled checks write the rejected
  // commands of timers, jobs and message subscriptions again.
  if (isDeferrable(command) && command.valueType !== 'TIMER') defer(processing, command);
  else processing.reject('EXCEEDED_BATCH_RECORD_SIZE', '');
  const element = 'elementId' in command.value ? ` for element '${command.value.elementId}'` : '';
  raiseSizeIncident(
    processing,
    processInstanceKey,
    `process ${command.valueType} ${command.intent}${element}`,
  );
  return true;
}

/**
 * Raises a MESSAGE_SIZE_EXCEEDED incident on a process instance.
 * @param action the words after "Expected to" in the message
 */
export function raiseSizeIncident(processing: Processing, processInstanceKey: Key, action: string): void {
  const message =
    `Expected to ${action}, but exceeded MAX_MESSAGE_SIZE limitation. ` +
    `Raise zeebe.broker.network.maxMessageSize or modify the process instance, and resolve this incident to try again.`;
  raiseProcessIncident(processing, processInstanceKey, new Failure('MESSAGE_SIZE_EXCEEDED', message));
}

/**
 * Raises an incident on the process instance, unless it already has one. A second incident is not needed: resolving the first
 * retries all deferred commands, and a command that fails again raises a new incident.
 */
export function raiseProcessIncident(
  processing: Processing,
  processInstanceKey: Key,
  failure: Failure,
): void {
  const { key, value } = processing.state.instanceOf(processInstanceKey);
  if (processing.state.incidentOfElement(key) === undefined)
    raiseIncident(contextOf(processing, ELEMENTS, key, value), failure);
}
