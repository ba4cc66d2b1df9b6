/**
 * IMPORT RESOURCE: a definition, decision, form or resource gets the key and the version that it had (spec 37 §4). The first
 * partition validates and distributes it.
 */
import {
  asItems,
  entriesOfItems,
  entryName,
  IMPORT_PARTITION_ID,
  NO_KEY,
  type EntryOf,
  type EventIntentOf,
  type ResourceEntry,
} from '@grevy/protocol';
import {
  acknowledgeDistribution,
  isDistributed,
  otherPartitions,
} from '../../behaviours/partitions/command-distribution.js';
import { cancelStartTimers } from '../../behaviours/events/start-timers.js';
import { Findings } from '../../import/findings.js';
import { checkResource, keyOfResource } from '../../import/validation/check-resource.js';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import { tenantScoped } from '../../state/process-definition.js';
import { replaceStartEventSubscriptions } from '../deployment/start-events.js';
import type { CommandHandler } from '../handler.js';
import {
  answer,
  belongsToImport,
  conflictingContent,
  contentHandler,
  distributeImport,
  importValue,
  rejectImport,
} from './steps.js';

const fromClient = contentHandler((processing, value, hash) => {
  const [entry] = entriesOfItems(value.resources);
  if (
    entry === undefined ||
    value.resources.length > 1 ||
    processing.environment.partitionId !== IMPORT_PARTITION_ID
  )
    return rejectImport(processing, `Expected exactly one resource, on partition ${IMPORT_PARTITION_ID}`);
  const isSame = isSameAsImported(processing.state, entry, hash);
  if (isSame === false)
    return answer(processing, 'REJECTED', { findings: [conflictingContent(entryName(entry))] });
  if (isSame === true) {
    processing.event('IMPORT', 'REPEATED', NO_KEY, importValue.create({}));
    // The resource was imported before, but the other partitions may not have received it yet. So distribute an empty command,
    // and respond only when it is acknowledged. Commands arrive in order, so all partitions have the resource by then.
    return distributeAndRespond(processing, 'REPEATED', [], hash);
  }
  const checked = checkResource(processing, entry);
  if (checked instanceof Findings) return answer(processing, 'REJECTED', { findings: checked.all });
  writeResource(processing, checked, hash);
  distributeAndRespond(processing, 'RESOURCE_IMPORTED', [checked], hash);
});

export const importResource: CommandHandler<'IMPORT'> = {
  ...fromClient,
  process(processing, command) {
    if (!isDistributed(processing, command)) return fromClient.process(processing, command);
    if (!belongsToImport(processing, command)) return;
    const { resources, hash } = command.value;
    const [entry] = entriesOfItems(resources);
    const isNew =
      processing.state.imports.status.hold === 'IMPORT' &&
      entry &&
      isSameAsImported(processing.state, entry, hash) === undefined;
    if (isNew === true) writeResource(processing, entry, hash);
    else processing.event('IMPORT', 'REPEATED', NO_KEY, importValue.create({}));
    acknowledgeDistribution(processing, command);
  },
};

function distributeAndRespond(
  processing: Processing,
  intent: EventIntentOf<'IMPORT'>,
  entries: readonly ResourceEntry[],
  hash: string,
): void {
  const response = importValue.create({});
  if (otherPartitions(processing).length === 0) return processing.respond('IMPORT', intent, NO_KEY, response);
  const key = processing.newKey();
  const { importKey } = processing.state.imports.status;
  distributeImport(processing, 'RESOURCE', key, { importKey, resources: asItems(entries), hash });
  processing.respond('IMPORT', intent, key, response);
}

/** Whether the entry equals the resource that was imported under its key; undefined if there is none. */
function isSameAsImported(state: EngineState, entry: ResourceEntry, hash: string): boolean | undefined {
  if (entry.type !== 'DELETED_VERSION')
    return state.imports.receipts.get(keyOfResource(entry))?.hashes.includes(hash);
  const { resourceType, tenantId, id, version } = entry.value;
  const name = tenantScoped(tenantId, id);
  const highest =
    resourceType === 'PROCESS'
      ? state.processVersions.get(name)?.highestVersion
      : (resourceType === 'FORM' ? state.formVersions : state.resourceVersions).get(name)?.latestVersion;
  return highest !== undefined && highest >= version ? true : undefined;
}

/**
 * Writes a resource with the usual deployment events, so that exporters and the read model know the imported instances'
 * definitions.
 */
export function writeResource(processing: Processing, entry: ResourceEntry, hash: string): void {
  const key = keyOfResource(entry);
  const { type, value } = entry;
  if (type === 'PROCESS') writeProcess(processing, value);
  else if (type === 'FORM') processing.event('FORM', 'CREATED', key, value.value);
  else if (type === 'RESOURCE') processing.event('RESOURCE', 'CREATED', key, value.value);
  else if (type === 'DECISION_REQUIREMENTS') {
    processing.event('DECISION_REQUIREMENTS', 'CREATED', key, value.value);
    for (const decision of value.decisions)
      processing.event('DECISION', 'CREATED', decision.decisionKey, { ...decision, duplicate: false });
  }
  const runsStartTimers = type === 'PROCESS' && processing.environment.partitionId === IMPORT_PARTITION_ID;
  const timers = (runsStartTimers ? value.startTimers : []).map(
    (timer) => ({ type: 'TIMER', value: timer }) as const,
  );
  const resources = asItems(type === 'DELETED_VERSION' ? [entry] : []);
  processing.event(
    'IMPORT',
    'RESOURCE_IMPORTED',
    key,
    importValue.create({ hash, entries: asItems(timers), resources }),
  );
}

function writeProcess(processing: Processing, { value }: EntryOf<'PROCESS'>): void {
  const { processDefinitionKey: key, bpmnProcessId, tenantId } = value;
  const latestKey = processing.state.latestProcess(bpmnProcessId, tenantId)?.value.processDefinitionKey;
  // An import that was rolled back may have left another model under this key.
  processing.state.processModels.forget(key);
  processing.event('PROCESS', 'CREATED', key, value);
  if (latestKey !== undefined && latestKey < key) cancelStartTimers(processing, latestKey);
  replaceStartEventSubscriptions(processing, key);
}
