/**
 * Checks import bundles that were read from deliberately incomplete sources (ADR 217). Such a bundle may mark an instance as
 * exact, which means that none of its data is missing. An exact instance must equal the same instance in the complete bundle. It
 * must also never need a resource or a message that the incomplete bundle lacks.
 */
import { keyOfResource } from '@grevy/engine';
import {
  type Bundle,
  bundleInMemory,
  checkBundle,
  readRecords,
  readSearches,
  readWhole,
  withAssignees,
} from '@grevy/import';
import {
  type AnyRecord,
  entryDifferences,
  type ImportEntry,
  type InstanceEntry,
  type Key,
  keyToText,
  NO_KEY,
  partitionOfKey,
} from '@grevy/protocol';
import { Violation, withoutValues } from '../oracle.js';
import type { Product } from '../product.js';
import type { Reader } from '../scenario.js';
import { exportedRecords, runningInstancesOf } from './bundles.js';
import { drawDamage, sourceOf, withLostPages } from './damaged-sources.js';
import { connectionTo } from './product-connection.js';

const DAMAGES_OF_RECORDS = 12;

export interface DamagedReading {
  readonly exactCount: number;
  /**
   * Throws a `Violation` if the bundle marks an instance as complete (exact), but the source's later records show that the
   * instance needs something that the bundle lacks.
   */
  conclude(later: readonly AnyRecord[]): void;
}

/** Reads bundles from randomly damaged sources, and throws a `Violation` if one wrongly reports an instance as exact. */
export async function readDamaged(
  product: Product,
  reader: Reader,
  whole: Bundle,
  random: () => number,
): Promise<readonly DamagedReading[]> {
  const { nowMs } = product;
  if (reader === 'export') return [];
  if (reader === 'searches') {
    const bundle = await bundleInMemory(
      readSearches(withLostPages(connectionTo(product), random), { nowMs }),
    );
    return [await judge(bundle, whole, 'lost pages of searches', product)];
  }
  const [records, runningInstances] = [exportedRecords(product), runningInstancesOf(product)];
  const readings: DamagedReading[] = [];
  while (readings.length < DAMAGES_OF_RECORDS) {
    const damage = drawDamage(records, random);
    const reading = readRecords(sourceOf(records, damage), { runningInstances });
    // The assignees are added as `grevy import read` does without `--tasklist`.
    const bundle = await bundleInMemory(withAssignees(reading, undefined));
    readings.push(await judge(bundle, whole, damage.name, product));
  }
  return readings;
}

async function judge(
  damaged: Bundle,
  whole: Bundle,
  damage: string,
  product: Product,
): Promise<DamagedReading> {
  const demand = (rule: string, [difference]: readonly string[]): void => {
    if (difference !== undefined)
      throw new Violation(
        `round trip: ${rule}, but ${withoutValues(difference)}`,
        `${difference}, with ${damage}`,
      );
  };
  const report = await checkBundle(damaged, undefined, { nowMs: product.nowMs });
  const inexact = new Set(report.processes.flatMap(({ findings }) => findings.flatMap(({ keys }) => keys)));
  const exact = (await readWhole(damaged, 'hierarchies')).filter(
    ({ rootKey }) => !inexact.has(keyToText(rootKey)),
  );
  const originals = new Map(
    (await readWhole(whole, 'hierarchies')).map(({ rootKey, entries }) => [rootKey, entries]),
  );
  for (const { rootKey, entries } of exact)
    demand(
      'an exact instance of a damaged source is whole',
      entryDifferences(
        comparable(originals.get(rootKey) ?? [], damaged, product),
        comparable(entries, damaged, product),
      ),
    );

  const [shared, kept] = [await sharedEntries(whole), await sharedEntries(damaged)];
  const keptKeys = new Set(kept.flatMap(keyOfShared));
  const lostKeys = new Set<unknown>(shared.flatMap(keyOfShared).filter((key) => !keptKeys.has(key)));
  if (report.canBeApplied)
    demand(
      'a damaged source without findings has all resources',
      entryDifferences(shared.filter(isFile), kept.filter(isFile)),
    );
  const instanceKeys = new Set(
    exact.flatMap(({ entries }) =>
      entries.flatMap(({ type, value }) =>
        type === 'ELEMENT_INSTANCE' ? [value.value.processInstanceKey] : [],
      ),
    ),
  );
  return {
    exactCount: exact.length,
    conclude: (later) =>
      demand('an exact instance needs nothing that is lost', [...usesOf(lostKeys, instanceKeys, later)]),
  };
}

/**
 * Removes the data that an import is documented to lose from a bundle's entries, so that the rest can be compared with a complete
 * bundle. For each of these losses, either the import cannot detect it from the BPMN model, or it cannot affect the instance.
 */
function comparable(
  entries: readonly InstanceEntry[],
  { source }: Bundle,
  product: Product,
): readonly InstanceEntry[] {
  const isParallel = (key: Key): boolean => {
    const state = product.stateOf(partitionOfKey(key));
    const element = state.modelElement(state.instanceOf(key).value);
    return 'loop' in element && !element.loop.isSequential;
  };
  const lacks = (valueType: string): boolean => source.evidence?.valueTypes.includes(valueType) === false;
  return entries.flatMap((entry): readonly InstanceEntry[] => {
    const { type, value } = entry;
    if (type === 'JOB' && lacks('JOB_BATCH')) {
      const state = value.state === 'ACTIVATED' ? 'ACTIVATABLE' : value.state;
      return [{ type, value: { ...value, state, value: { ...value.value, worker: '', deadline: -1 } } }];
    }
    if (type === 'EVENT_TRIGGER' && lacks('PROCESS_EVENT') && value.variables === '{}') return [];
    // A parallel multi-instance activity no longer needs its collection, because it has already started all items.
    if (type === 'INPUT_COLLECTION' && lacks('MULTI_INSTANCE') && isParallel(value.scopeKey)) return [];
    if (type !== 'ELEMENT_INSTANCE') return [entry];
    const unrevealed = {
      ...((lacks('PROCESS_INSTANCE_CREATION') || lacks('PROCESS_INSTANCE_MIGRATION')) && {
        terminateAfterElementIds: [],
      }),
      ...(lacks('PROCESS_INSTANCE_SUSPENSION') && { suspendedMs: 0, suspendedBy: '' }),
      ...(lacks('CONDITIONAL_SUBSCRIPTION') && { conditionalTriggers: 0 }),
      ...(lacks('PROCESS_INSTANCE_BUSINESS_ID') && {
        value: { ...value.value, businessId: '', businessIdAssignmentKey: NO_KEY },
      }),
    };
    return [{ type, value: { ...value, ...unrevealed } }];
  });
}

async function sharedEntries(bundle: Bundle): Promise<readonly ImportEntry[]> {
  return [...(await readWhole(bundle, 'resources')), ...(await readWhole(bundle, 'messages'))];
}

function isFile(
  entry: ImportEntry,
): entry is Extract<ImportEntry, { type: 'PROCESS' | 'DECISION_REQUIREMENTS' | 'FORM' | 'RESOURCE' }> {
  return ['PROCESS', 'DECISION_REQUIREMENTS', 'FORM', 'RESOURCE'].includes(entry.type);
}

function keyOfShared(entry: ImportEntry): readonly Key[] {
  return isFile(entry) ? [keyOfResource(entry)] : entry.type === 'BUFFERED_MESSAGE' ? [entry.value.key] : [];
}

/**
 * Finds instances that need a resource or message which the import bundle lacks, although the bundle claims to have these
 * instances exactly. It yields each such use in the `later` records. Uses after a modification, a migration, a deployment or a
 * deletion are ignored, because the import cannot foresee them.
 */
function* usesOf(
  lostKeys: ReadonlySet<unknown>,
  instanceKeys: Set<Key>,
  later: readonly AnyRecord[],
): Generator<string, void> {
  for (const { valueType, recordType, intent, value } of later) {
    if (valueType === 'DEPLOYMENT' || valueType === 'RESOURCE_DELETION') return;
    if (!('processInstanceKey' in value) || valueType === 'MESSAGE_SUBSCRIPTION') continue;
    // Only CORRELATED uses a message. The other records of a subscription merely repeat the key of an earlier message.
    if (valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' && intent !== 'CORRELATED') continue;
    if (valueType === 'PROCESS_INSTANCE_MODIFICATION' || valueType === 'PROCESS_INSTANCE_MIGRATION')
      instanceKeys.delete(value.processInstanceKey);
    const isCalled =
      valueType === 'PROCESS_INSTANCE' &&
      value.bpmnElementType === 'PROCESS' &&
      instanceKeys.has(value.parentProcessInstanceKey);
    if (recordType !== 'EVENT' || !(isCalled || instanceKeys.has(value.processInstanceKey))) continue;
    for (const [name, key] of Object.entries(value))
      if (lostKeys.has(key)) yield `it uses the ${name} of ${valueType}`;
  }
}
