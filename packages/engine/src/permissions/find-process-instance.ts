/** Finds the process instance that a client's command names. */
import type { Key } from '@grevy/protocol';
import type { Processing } from '../kernel/processing.js';
import type { ElementInstance } from '../state/element-instance.js';

/** Returns undefined for the key of any other element instance, and for an instance of a tenant that the sender lacks. */
export function findProcessInstance(processing: Processing, key: Key): ElementInstance | undefined {
  const instance = processing.state.elementInstances.get(key);
  if (instance?.value.bpmnElementType !== 'PROCESS') return undefined;
  return processing.isAuthorizedFor(instance.value.tenantId) ? instance : undefined;
}
