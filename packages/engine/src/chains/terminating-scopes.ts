/**
 * Detects commands whose enclosing scope is being terminated (ADR 266). A termination descends one level at a time, and a loop
 * can create nested scopes faster than that. In a long chain of commands, the engine therefore checks all enclosing scopes of
 * each command.
 */
import type { AnyRecord, Key } from '@grevy/protocol';
import { isTerminating } from '../state/element-instance.js';
import type { EngineState } from '../state/engine-state.js';
import { parentKeyOf } from './repetitions.js';

/**
 * Whether the command would move a token inside a scope that is being terminated, before the termination has reached that token.
 */
export function awaitsTermination({ elementInstances }: EngineState, command: AnyRecord): boolean {
  const scopeKey = scopeOfProgress(command);
  let scope = scopeKey === undefined ? undefined : elementInstances.get(scopeKey);
  while (scope !== undefined && !isTerminating(scope)) scope = elementInstances.get(parentKeyOf(scope.value));
  return scope !== undefined;
}

/**
 * Whether the command activates BPMN elements. Such a command may be rejected if its scope is terminating. Activating a called
 * process is exempt: that process already has variables, so it must be activated first and terminated afterwards.
 */
export function activatesElements({ valueType, intent, value }: AnyRecord): boolean {
  if (valueType === 'PROCESS_INSTANCE_BATCH') return intent === 'ACTIVATE';
  return (
    valueType === 'PROCESS_INSTANCE' && intent === 'ACTIVATE_ELEMENT' && value.bpmnElementType !== 'PROCESS'
  );
}

function scopeOfProgress({ valueType, intent, value }: AnyRecord): Key | undefined {
  if (valueType === 'PROCESS_INSTANCE_BATCH' && intent === 'ACTIVATE') return value.batchElementInstanceKey;
  const isProgress = intent === 'ACTIVATE_ELEMENT' || intent === 'COMPLETE_ELEMENT';
  return valueType === 'PROCESS_INSTANCE' && isProgress ? parentKeyOf(value) : undefined;
}
