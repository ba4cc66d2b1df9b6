/**
 * Predicts the key of a deployment. Each new resource version stores that key, but the engine generates it last, after the keys
 * of the versions and of their start timers (spec 14 §2.2). This file counts those keys in advance.
 */
import type { Key } from '@grevy/protocol';
import { planStartTimers } from '../../behaviours/events/start-timers.js';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import type { DeployedResource } from './deployed-resource.js';
import type { Duplicates } from './duplicates.js';

/** Returns the key that the deployment will get. */
export function upcomingDeploymentKey(
  { state }: Processing,
  resources: readonly DeployedResource[],
  duplicates: Duplicates,
  tenantId: string,
): Key {
  return state.keys.peek(
    resources.reduce((count, resource) => count + newKeyCount(state, resource, duplicates, tenantId), 0),
  );
}

function newKeyCount(
  state: EngineState,
  resource: DeployedResource,
  duplicates: Duplicates,
  tenantId: string,
): number {
  switch (resource.kind) {
    case 'bpmn': {
      const processes = resource.processes.filter(
        (process) => duplicates.processes.get(process) === undefined,
      );
      const timers = processes.flatMap((process) =>
        planStartTimers(state, process, resource.checksum, state.latestProcess(process.id, tenantId)?.value),
      );
      return processes.length + timers.length;
    }
    case 'dmn':
      return duplicates.graphs.get(resource) === undefined ? 1 + resource.model.decisions.length : 0;
    case 'form':
      return duplicates.forms.get(resource) === undefined ? 1 : 0;
    case 'resource':
      return duplicates.resources.get(resource) === undefined ? 1 : 0;
  }
}
