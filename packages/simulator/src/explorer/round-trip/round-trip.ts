/**
 * The round trip of an import (spec 37 §9): a bundle is read from the idle product and imported into a new installation, the
 * twin. The twin must then have the same state as the source, and continue in the same way.
 */
import {
  allFindingsOf,
  applyBundle,
  type Bundle,
  checkBundle,
  type FindingGroup,
  releaseImport,
  verifyBundle,
} from '@grevy/import';
import type { EngineState } from '@grevy/engine';
import { type Key, keyFromText, NO_KEY } from '@grevy/protocol';
import { rowsOf } from '../engine-rows.js';
import { Violation, withoutValues } from '../oracle.js';
import { deadEndsOracle } from '../oracles/dead-ends.js';
import { errorsOracle } from '../oracles/errors.js';
import { replayOracle } from '../oracles/replay.js';
import type { Product } from '../product.js';
import { ReplayedStates } from '../product/replayed-states.js';
import { startProduct } from '../product/start-product.js';
import type { Reader } from '../scenario.js';
import { readBundle } from './bundles.js';
import { clearUnmovedTables, compareStates, removeRowsOf, splitDocuments } from './compared-tables.js';
import { Continuation } from './continuation.js';
import { type DamagedReading, readDamaged } from './damaged-readings.js';
import { forgetLosses } from './losses.js';
import { connectionTo } from './product-connection.js';

/**
 * For each import reader, the reasons for which it may refuse to import an instance although the source engine is idle. In
 * addition, any reader may refuse a suspended instance.
 */
const EXPECTED_REJECTIONS: Readonly<Record<Reader, readonly string[]>> = {
  records: [],
  export: [],
  searches: ['unsearchable-state', 'unknown-due-date'],
};

/**
 * The kinds of import findings that are only precautions: the source might have state that the import cannot see. The explorer's
 * scenarios have no such state, so instances with these findings are still compared.
 */
const DOUBTS: readonly string[] = ['unseen-state', 'unseen-messages', 'missing-resource', 'not-in-searches'];

/** How many root instances a round trip has compared, and how many it has left out because of a finding. */
export interface RoundTripCounts {
  readonly compared: number;
  readonly inexact: number;
  /**
   * The number of instances that were read from a deliberately damaged source, and that the import nevertheless reported as
   * exact.
   */
  readonly damaged: number;
}

export interface RoundTrip {
  readonly counts: RoundTripCounts;
  /**
   * Checks that the imported instances have continued in the new installation as they did in the source, and otherwise throws a
   * `Violation`. Call it when the scenario has ended.
   */
  conclude(): void;
}

/** Imports the state of `source` into a new installation, and throws a `Violation` if their states then differ. */
export async function beginRoundTrip(
  source: Product,
  reader: Reader,
  seed: number,
  random: () => number,
): Promise<RoundTrip> {
  // Skip the export and import while the deletion of a definition is unfinished, because an import bundle cannot represent that
  // state. `grevy export` refuses to start then, and the other readers report a finding.
  if (hasUnfinishedDeletion(source))
    return {
      counts: { compared: 0, damaged: 0, inexact: new Set(rootsOfElements(source).values()).size },
      conclude: () => undefined,
    };
  const bundle = await readBundle(source, reader);
  const damaged = await readDamaged(source, reader, bundle, random);
  const twin = await startProduct({ ...source.installation, brokers: 1 }, seed);
  try {
    while (twin.partitionIds.length < source.partitionIds.length)
      await twin.disturb({ kind: 'add-partition' });
    await twin.advance(source.nowMs - twin.nowMs);
    const findings = await importInto(twin, bundle, reader, rootsWithSuspension(source));
    const roundTrip = compare(source, twin, reader, findings, damaged);
    const oracles = [errorsOracle, replayOracle, deadEndsOracle].map((create) => create(twin, random));
    for (const hook of ['inspect', 'conclude', 'inspect'] as const)
      for (const oracle of oracles) await oracle[hook]?.();
    return roundTrip;
  } finally {
    await twin.close();
  }
}

/** Imports a bundle like a user who accepts all derived values and skips all rejected instances. Returns the findings. */
async function importInto(
  twin: Product,
  bundle: Bundle,
  reader: Reader,
  suspended: ReadonlySet<Key>,
): Promise<readonly FindingGroup[]> {
  const server = connectionTo(twin);
  const findings = allFindingsOf(await checkBundle(bundle, server, { nowMs: twin.nowMs }));
  const rejections = findings.filter(({ verdict }) => verdict === 'rejected');
  const isExpected = (group: FindingGroup) =>
    EXPECTED_REJECTIONS[reader].includes(group.kind) ||
    (group.keys.length > 0 && keysOf([group]).every((key) => suspended.has(key)));
  failFor(
    `${reader} rejects nothing that is at rest`,
    rejections.find((group) => !isExpected(group)),
  );
  failFor(
    'a whole source has no gap',
    findings.find(({ kind }) => kind === 'incomplete-source' || kind === 'changing-source'),
  );
  const options = {
    nowMs: twin.nowMs,
    accept: findings.map(({ kind }) => kind),
    skip: new Set(keysOf(rejections)),
  };
  const result = await applyBundle(bundle, server, options);
  const open = [...allFindingsOf(result.report), ...result.rejections].find(({ isAccepted }) => !isAccepted);
  if (result.outcome !== 'applied')
    failFor('the server takes what the check has passed', open ?? { kind: result.outcome, reasons: [] });
  const [difference] = (await verifyBundle(bundle, server, options)).differences;
  if (difference !== undefined)
    throw new Violation(
      `round trip: the server has the bundle, but ${withoutValues(difference)}`,
      difference,
    );
  await releaseImport(server);
  return findings;
}

function failFor(rule: string, finding: Pick<FindingGroup, 'kind' | 'reasons'> | undefined): void {
  if (finding === undefined) return;
  const [reason = ''] = finding.reasons;
  throw new Violation(`round trip: ${rule}, but ${finding.kind}: ${withoutValues(reason)}`, reason);
}

function compare(
  source: Product,
  twin: Product,
  reader: Reader,
  findings: readonly FindingGroup[],
  damaged: readonly DamagedReading[],
): RoundTrip {
  const roots = rootsOfElements(source);
  const rootKeys = new Set(roots.values());
  const inexact = new Set(
    keysOf(findings.filter(({ kind }) => !DOUBTS.includes(kind))).filter((key) => rootKeys.has(key)),
  );
  const leftOut = new Set<number>(
    [...roots].flatMap(([key, rootKey]) => (inexact.has(rootKey) ? [key] : [])),
  );
  for (const { key, value } of rowsOf(source, (state) => state.jobs))
    if (leftOut.has(value.elementInstanceKey)) leftOut.add(key);

  const firstRecord = source.records.length;
  const continuations = source.partitionIds.map((partitionId) => {
    const [own, other] = [copyOfState(source, partitionId, leftOut), copyOfState(twin, partitionId, leftOut)];
    forgetLosses(reader, own, other);
    for (const state of [own, other]) state.commit();
    compareStates(own, other, `through ${reader}`);
    return [partitionId, new Continuation(own, other, source.environmentOf(partitionId))] as const;
  });
  return {
    counts: {
      compared: rootKeys.size - inexact.size,
      inexact: inexact.size,
      damaged: damaged.reduce((sum, { exactCount }) => sum + exactCount, 0),
    },
    conclude() {
      const later = source.records.slice(firstRecord);
      for (const reading of damaged) reading.conclude(later);
      for (const [id, continuation] of continuations)
        continuation.follow(later.filter(({ partitionId }) => partitionId === id));
    },
  };
}

function hasUnfinishedDeletion(product: Product): boolean {
  return (
    rowsOf(product, (state) => state.pendingDistributions).length > 0 ||
    product.partitionIds.some((id) => [...product.stateOf(id).drainingDefinitions.all].length > 0)
  );
}

function rootsWithSuspension(product: Product): ReadonlySet<Key> {
  const roots = rootsOfElements(product);
  return new Set(rowsOf(product, (state) => state.suspensions.table).map(({ key }) => roots.get(key) ?? key));
}

function copyOfState(product: Product, partitionId: number, leftOut: ReadonlySet<number>): EngineState {
  const state = new ReplayedStates().after(
    product.batchesOf(partitionId),
    product.environmentOf(partitionId),
  );
  clearUnmovedTables(state);
  splitDocuments(state);
  removeRowsOf(state, leftOut);
  return state;
}

/** Maps the key of each element instance to the key of its root process instance. */
function rootsOfElements(product: Product): ReadonlyMap<Key, Key> {
  const roots = new Map<Key, Key>();
  // In key order, an element instance always comes after its scope and its caller.
  for (const { key, value } of rowsOf(product, (state) => state.elementInstances).sort(
    (a, b) => a.key - b.key,
  ))
    roots.set(key, roots.get(value.flowScopeKey) ?? roots.get(value.parentElementInstanceKey) ?? key);
  return roots;
}

function keysOf(findings: readonly FindingGroup[]): readonly Key[] {
  return findings.flatMap(({ keys }) => keys.map((text) => keyFromText(text) ?? NO_KEY));
}
