/** Reads a source through the searches of `/v2`, which Camunda has from 8.8 on, also as SaaS (spec 37 §2 C, ADR 217). */
import type { ProcessInstance } from '@grevy/api';
import { IMPORT_PARTITION_ID, type Key, keyToText, partitionOfKey, type ValueType } from '@grevy/protocol';
import type { BundleItem, Finding, SourceReading } from '../../bundle/bundle-item.js';
import { evidenceOfState } from '../../completeness/source-evidence.js';
import { listed } from '../../records/listed.js';
import type { ServerConnection } from '../../target/server-connection.js';
import { DeployedResources } from '../deployed-resources.js';
import { finding } from '../findings.js';
import { ModelFiles } from '../model-files.js';
import { NewKeys } from '../new-keys.js';
import { RunningInstances } from '../running-instances.js';
import { SuppliedModels } from '../supplied-models.js';
import { DueDates } from './due-dates.js';
import { inParts, InstanceHistory, type InstanceRows, RunningRows } from './instance-rows.js';
import { SearchedInstance } from './searched-instance.js';
import { completeDefinitions, fetchResources } from './searched-resources.js';
import { sharedData } from './shared-data.js';
import { keyOf, SourceApi } from './source-api.js';

export interface SearchOptions {
  /** The time from which start timers are scheduled if their due dates are not given. */
  readonly nowMs: number;
  readonly dueDates?: DueDates | undefined;
  readonly models?: ModelFiles | undefined;
}

const NOT_IN_SEARCHES =
  'Searches do not show buffered messages, the locks of message start events, runtime instructions, RPA scripts, or forms that no open task or start event has. Only --models can add the scripts and forms.';

/**
 * The value types whose state Camunda's REST searches do not show. For every other type, the import derives the state from the
 * search results, and reports a finding where that is not possible.
 */
const UNSEARCHABLE: readonly ValueType[] = [
  'MESSAGE',
  'MESSAGE_START_EVENT_SUBSCRIPTION',
  'FORM',
  'RESOURCE',
  'PROCESS_EVENT',
  'MULTI_INSTANCE',
];

export async function* readSearches(connection: ServerConnection, options: SearchOptions): SourceReading {
  const mismatches = new Set<string>();
  const api = new SourceApi(connection, (reason) => mismatches.add(reason));
  const { nowMs, dueDates = new DueDates(), models = new ModelFiles() } = options;
  const { partitionsCount, gatewayVersion } = await api.get<{
    partitionsCount: number;
    gatewayVersion: string;
  }>('/topology');
  const findings: Finding[] = [finding('not-in-searches', NOT_IN_SEARCHES)];
  const running = await RunningRows.fetch(api);
  const resources = new DeployedResources();
  await fetchResources(api, resources, [...running.userTasks.values()].flat());
  const keys = new NewKeys();
  for (const key of [...resources.data.entries.keys(), ...running.keys()]) keys.see(key);
  new SuppliedModels(resources, models, () => keys.next(IMPORT_PARTITION_ID)).addReferenced();
  completeDefinitions(resources, {
    nowMs,
    dueDates,
    findings,
    newKey: (key) => keys.next(partitionOfKey(key)),
  });
  findings.push(
    ...(yield* resources.items(new Set(running.instances.map((each) => keyOf(each.processDefinitionKey))))),
  );

  for (const part of inParts([...byRoot(running.instances)])) {
    const rootKeys = new Map(part.flatMap(([root, all]) => all.map((each) => [each, keyOf(root)] as const)));
    const rows = await running.of([...rootKeys.keys()]);
    yield* hierarchiesOf(rows, rootKeys, { api, resources, dueDates, keys });
  }

  const changedKeys = running.changedKeys(await RunningRows.fetch(api));
  if (changedKeys.length > 0)
    findings.push(
      finding(
        'changing-source',
        `These instances have begun, changed or ended during the reading: ${listed(changedKeys.map(keyToText))}.`,
      ),
    );
  yield* sharedData(api, findings);
  const batchOperations = { state: { $in: ['CREATED', 'ACTIVE', 'SUSPENDED'] } };
  for await (const { batchOperationKey } of api.search<{ batchOperationKey: string }>(
    'batch-operations',
    batchOperations,
  ))
    findings.push(
      finding('running-batch-operation', `The batch operation ${batchOperationKey} has not ended.`),
    );
  for (const name of dueDates.unused)
    findings.push(finding('unused-due-date', `The source has no timer "${name}".`));
  const partitions = Array.from({ length: partitionsCount }, (_, index) => ({
    partitionId: index + 1,
    lastPosition: undefined,
    // The source's highest key is unknown, because the searches do not show all jobs and variables. A generated key far above all
    // visible keys is reported instead.
    highestKey: keys.next(index + 1),
  }));
  for (const reason of mismatches) findings.push(finding('changing-source', reason));
  const evidence = evidenceOfState(
    partitionsCount,
    [...resources.data.unverified, ...changedKeys],
    UNSEARCHABLE,
  );
  return {
    reader: 'rest',
    version: gatewayVersion,
    partitions,
    routingPartitionCount: partitionsCount,
    findings,
    // If the source has changed while it was searched, no partition counts as completely read, because the missing items could
    // belong to any instance.
    evidence: mismatches.size === 0 ? evidence : { ...evidence, completeFrom: [] },
  };
}

interface Context {
  readonly api: SourceApi;
  readonly resources: DeployedResources;
  readonly dueDates: DueDates;
  readonly keys: NewKeys;
}

async function* hierarchiesOf(
  allRows: readonly InstanceRows[],
  rootKeys: ReadonlyMap<ProcessInstance, Key>,
  { api, resources, dueDates, keys }: Context,
): AsyncGenerator<BundleItem, void> {
  const instances = new RunningInstances();
  for (const rows of allRows) {
    const { processInstanceKey, processDefinitionKey } = rows.instance;
    const key = keyOf(processInstanceKey);
    const searched = new SearchedInstance(rows, instances);
    const model = resources.model(keyOf(processDefinitionKey));
    if (model === undefined) continue;
    await searched.derive(
      {
        model,
        resources,
        dueDates,
        history: new InstanceHistory(api, processInstanceKey, processDefinitionKey),
        newKey: (owner) => keys.next(partitionOfKey(owner)),
        // These kinds of findings are reported for every occurrence, not just once. The user has to supply a due date for each
        // timer, and to check each correlation key.
        report: (kind, reason) =>
          kind === 'unknown-due-date' || kind === 'derived-timer' || kind === 'derived-subscription'
            ? void instances.ensureInstance(key).findings.push(finding(kind, reason))
            : instances.report(key, kind, reason),
      },
      rootKeys.get(rows.instance) ?? key,
    );
  }
  yield* instances.items(resources);
}

/** Groups instances by their root. It follows the parent keys, because only later Camunda versions return the root's key. */
function byRoot(instances: readonly ProcessInstance[]): ReadonlyMap<string, readonly ProcessInstance[]> {
  const parents = new Map(instances.map((each) => [each.processInstanceKey, each.parentProcessInstanceKey]));
  return Map.groupBy(instances, ({ processInstanceKey }) => {
    let root = processInstanceKey;
    for (
      let parent = parents.get(root);
      parent && parents.has(parent) && keyOf(parent) < keyOf(root);
      parent = parents.get(root)
    )
      root = parent;
    return root;
  });
}
