/** Reads a source through the searches of `/v2`, which Camunda has from 8.8 on, also as SaaS (spec 37 §2 C, ADR 218). */
import type { ProcessInstance } from '@grevy/api';
import { counterOfKey, type Key, makeKey, partitionOfKey } from '@grevy/protocol';
import type { BundleItem, Finding, SourceReading } from '../../bundle/bundle-item.js';
import { UNSEEN_KEY_COUNT } from '../../limits.js';
import type { ServerConnection } from '../../target/server-connection.js';
import { DeployedResources, groupedBy } from '../deployed-resources.js';
import { finding } from '../findings.js';
import { RunningInstances } from '../running-instances.js';
import { DueDates } from './due-dates.js';
import { inParts, InstanceHistory, type InstanceRows, RunningRows } from './instance-rows.js';
import { SearchedInstance } from './searched-instance.js';
import { completeDefinitions, fetchResources } from './searched-resources.js';
import { sharedData } from './shared-data.js';
import { keyOf, SourceApi } from './source-api.js';

export interface SearchOptions {
  /** Start timers whose due dates are not given count from here. */
  readonly nowMs: number;
  readonly dueDates?: DueDates | undefined;
}

const NOT_IN_SEARCHES =
  'Searches do not show buffered messages, the locks of message start events, runtime instructions, RPA scripts, or forms that no open task or start event has. None of these is imported.';

export async function* readSearches(connection: ServerConnection, options: SearchOptions): SourceReading {
  const api = new SourceApi(connection);
  const { nowMs, dueDates = new DueDates() } = options;
  const { partitionsCount, gatewayVersion } = await api.get<{
    partitionsCount: number;
    gatewayVersion: string;
  }>('/topology');
  const findings: Finding[] = [finding('not-in-searches', NOT_IN_SEARCHES)];
  const running = await RunningRows.fetch(api);
  const resources = new DeployedResources();
  await fetchResources(api, resources, [...running.userTasks.values()].flat());
  const keys = new NewKeys([...resources.data.entries.keys(), ...running.keys()]);
  completeDefinitions(resources, { nowMs, dueDates, findings, newKey: (key) => keys.next(key) });
  findings.push(
    ...(yield* resources.items(new Set(running.instances.map((each) => keyOf(each.processDefinitionKey))))),
  );

  for (const part of inParts([...byRoot(running.instances)])) {
    const rootKeys = new Map(part.flatMap(([root, all]) => all.map((each) => [each, keyOf(root)] as const)));
    const rows = await running.of([...rootKeys.keys()]);
    yield* hierarchiesOf(rows, rootKeys, { api, resources, dueDates, keys });
  }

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
    highestKey: keys.highestOf(index + 1),
  }));
  return {
    reader: 'rest',
    version: gatewayVersion,
    partitions,
    routingPartitionCount: partitionsCount,
    findings,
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
    const searched = new SearchedInstance(rows, instances, resources);
    const model = resources.model(keyOf(processDefinitionKey));
    if (model === undefined) continue;
    await searched.derive(
      {
        model,
        dueDates,
        history: new InstanceHistory(api, processInstanceKey),
        newKey: (owner) => keys.next(owner),
        // Each timer needs its own line in the file of due dates.
        report: (kind, reason) =>
          kind === 'unknown-due-date' || kind === 'derived-timer'
            ? void instances.ensureInstance(key).findings.push(finding(kind, reason))
            : instances.report(key, kind, reason),
      },
      rootKeys.get(rows.instance) ?? key,
    );
  }
  yield* instances.items(resources);
}

/** Only later versions name the root of an instance. */
function byRoot(instances: readonly ProcessInstance[]): ReadonlyMap<string, readonly ProcessInstance[]> {
  const parents = new Map(instances.map((each) => [each.processInstanceKey, each.parentProcessInstanceKey]));
  return groupedBy(instances, ({ processInstanceKey }) => {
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

/** Keys for timers and subscriptions. They lie far above the newest element instance, and so above its jobs and variables. */
class NewKeys {
  readonly #counters = new Map<number, number>();

  constructor(seen: readonly Key[]) {
    for (const key of seen) {
      const partitionId = partitionOfKey(key);
      this.#counters.set(
        partitionId,
        Math.max(this.#counterOf(partitionId), counterOfKey(key) + UNSEEN_KEY_COUNT),
      );
    }
  }

  next(partitionOf: Key): Key {
    const partitionId = partitionOfKey(partitionOf);
    this.#counters.set(partitionId, this.#counterOf(partitionId) + 1);
    return this.highestOf(partitionId);
  }

  highestOf(partitionId: number): Key {
    return makeKey(partitionId, this.#counterOf(partitionId));
  }

  #counterOf(partitionId: number): number {
    return this.#counters.get(partitionId) ?? UNSEEN_KEY_COUNT;
  }
}
