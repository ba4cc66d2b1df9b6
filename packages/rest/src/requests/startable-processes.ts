/** Finds the processes that a caller may start by hand. */
import { MAX_PAGE_ITEMS, type StartableProcess } from '@grevy/api';
import { isPermitted } from '@grevy/protocol';
import { hasNoneStartEvent, type Query, type ReadModel } from '@grevy/read-model';
import type { Call } from '../call.js';
import type { RestServices } from '../rest-services.js';
import { is } from '../conditions.js';

export const CREATES_INSTANCES = 'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE';

const LATEST_VERSIONS: Query = {
  filter: is('isLatestVersion', true),
  sort: [],
  maxTotal: 0,
  page: { kind: 'offset', from: 0, limit: MAX_PAGE_ITEMS },
};

interface CheckedVersion {
  readonly processDefinitionKey: string;
  readonly hasNoneStart: boolean;
}

/**
 * Caches, for the latest checked version of each process, whether it has a none start event. This saves rereading its BPMN file,
 * which never changes, each time an open page repeats its query.
 */
const checkedVersions = new WeakMap<RestServices, Map<string, CheckedVersion>>();

export async function startableProcesses(call: Call): Promise<readonly StartableProcess[]> {
  const [readModel, { access }] = [await call.readModel(), call];
  const { items } = await readModel.search('process-definitions', LATEST_VERSIONS, access);
  const startable: StartableProcess[] = [];
  for (const { processDefinitionKey, processDefinitionId, name, tenantId, hasStartForm } of items) {
    if (!isPermitted(access.permissions, CREATES_INSTANCES, processDefinitionId)) continue;
    const process = { processDefinitionKey, processDefinitionId, name, tenantId, hasStartForm };
    if (await canStartByHand(process, readModel, call)) startable.push(process);
  }
  return startable;
}

async function canStartByHand(
  { processDefinitionKey, processDefinitionId, tenantId }: StartableProcess,
  readModel: ReadModel,
  { access, services }: Call,
): Promise<boolean> {
  const checked = checkedVersions.getOrInsertComputed(services, () => new Map<string, CheckedVersion>());
  const process = `${tenantId} ${processDefinitionId}`;
  const known = checked.get(process);
  if (known?.processDefinitionKey === processDefinitionKey) return known.hasNoneStart;
  const query = { kind: 'process-definitions', key: processDefinitionKey } as const;
  const file = await readModel.ask('definition-resource', query, access);
  if (file === undefined) return false;
  const hasNoneStart = hasNoneStartEvent(file.content, processDefinitionId);
  checked.set(process, { processDefinitionKey, hasNoneStart });
  return hasNoneStart;
}
