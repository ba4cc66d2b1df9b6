/** `grevy import check`: takes a bundle through the engine's own validation, one hierarchy at a time, and changes nothing (spec 37 §6). */
import type { AuthorizationResult } from '@grevy/api';
import { type ImportDryRun, keyOfResource, startImportDryRun } from '@grevy/engine';
import { DEFAULT_TENANT_ID, type Key, keyFromText, keyToText, type ResourceEntry } from '@grevy/protocol';
import { type Bundle, type BundleLists, readWhole } from '../../bundle/bundle.js';
import type { Finding, Hierarchy } from '../../bundle/bundle-item.js';
import { CompletenessCheck } from '../../completeness/completeness-check.js';
import { finding } from '../../readers/findings.js';
import type { OnProgress } from '../import-progress.js';
import { type ImportState, readImportState } from '../import-status.js';
import { keyOfMessage, processInstanceKeysOf, Selection } from '../selection.js';
import type { ServerConnection } from '../server-connection.js';
import { type Note, noteIfAny } from '../shared-data/shared-data.js';
import { planSharedData } from '../shared-data/shared-data-plan.js';
import { allFindingsOf, type CheckReport, FindingGroups, type ProcessReport } from './check-report.js';
import { KeyList } from './key-list.js';
import { ReleaseForecaster } from './release-forecast.js';
import { findingsOfPlan, findingsOfState, findingsOfStores, findingsOfTenants } from './server-findings.js';

export interface CheckOptions {
  readonly nowMs: number;
  /**
   * The kinds of findings that the user accepts, so that they do not stop the import. Only findings about inferred values (the
   * verdict `derived`) can be accepted.
   */
  readonly accept?: readonly string[] | undefined;
  /** Keys of process instances, resources and messages that are left out. */
  readonly skip?: ReadonlySet<Key> | undefined;
  /**
   * The number of running process instances in the source, including called ones, as the user gave it with `--running-instances`.
   */
  readonly runningInstances?: number | undefined;
  readonly onProgress?: OnProgress | undefined;
}

type Verdicts = Record<'exact' | 'derived' | 'rejected' | 'skipped', number>;
type ProcessTally = Pick<ProcessReport, 'bpmnProcessId' | 'tenantId'> & {
  verdicts: Verdicts;
  findings: FindingGroups;
};

/**
 * Checks a bundle.
 * @param server the target. If it is undefined, the check assumes an empty server with the source's partitions and default
 * settings.
 */
export async function checkBundle(
  bundle: Bundle,
  server: ServerConnection | undefined,
  options: CheckOptions,
): Promise<CheckReport> {
  const state = server && (await readImportState(server));
  const authorizations = (await server?.search<AuthorizationResult>('/authorizations/search')) ?? [];
  const takenKeys = new Set(
    authorizations.flatMap(({ authorizationKey }) => keyFromText(authorizationKey) ?? []),
  );
  const check = new BundleCheck(
    bundle,
    options,
    state,
    takenKeys,
    await readWhole(bundle, 'clusterVariables'),
  );
  const completeness = new CompletenessCheck(bundle.source, await check.resources());
  await check.hierarchies(completeness);
  await check.messages();
  return check.report(server, completeness);
}

class BundleCheck {
  readonly #dryRun: ImportDryRun;
  readonly #selection: Selection;
  readonly #forecaster: ReleaseForecaster;
  readonly #counts = { resources: 0, hierarchies: 0, messages: 0 };
  readonly #resourceFindings: FindingGroups;
  readonly #messageFindings: FindingGroups;
  readonly #processes = new Map<string, ProcessTally>();
  readonly #rootKeys = new KeyList();
  readonly #tenantIds = new Set<string>();
  readonly #clashingKeys = new Set<Key>();
  readonly #notes: Note[] = [];
  #processInstances = 0;

  /**
   * Prepares the check of one bundle.
   * @param takenKeys the keys of the server's authorizations, which are the only identity data whose keys the API shows
   */
  constructor(
    private readonly bundle: Bundle,
    private readonly options: CheckOptions,
    private readonly state: ImportState | undefined,
    private readonly takenKeys: ReadonlySet<Key>,
    clusterVariables: readonly BundleLists['clusterVariables'][],
  ) {
    const { partitions, routingPartitionCount } = bundle.source;
    // A server with too few partitions is reported once, elsewhere. The dry run then pretends that the server has as many
    // partitions as the source, so that it does not reject every instance for that reason.
    const fits = state !== undefined && state.status.partitions.length >= partitions.length;
    this.#dryRun = startImportDryRun({
      ...state?.status,
      partitionCount: fits ? state.status.partitions.length : partitions.length,
      routingPartitionCount: fits ? state.status.routingPartitionCount : routingPartitionCount,
      highestKeys: partitions.map(({ highestKey }) => highestKey),
      nowMs: options.nowMs,
      clusterVariables,
    });
    this.#selection = new Selection(options.skip);
    this.#forecaster = new ReleaseForecaster(options.nowMs);
    this.#resourceFindings = this.#newGroups();
    this.#messageFindings = this.#newGroups();
  }

  /** Checks the bundle's resources, and returns those that are not skipped. */
  async resources(): Promise<readonly ResourceEntry[]> {
    const { entries, superseded } = await this.#selection.resources(this.bundle);
    for (const entry of entries) {
      const isDeployed = entry.type !== 'DELETED_VERSION';
      this.#resourceFindings.add(this.#dryRun.resource(entry), isDeployed ? keyOfResource(entry) : undefined);
      this.#forecaster.add(entry);
      this.#noteKey(keyOfResource(entry));
      if (isDeployed) this.#tenantIds.add(entry.value.value.tenantId);
    }
    this.#counts.resources = entries.length;
    const text =
      'The latest version of these is skipped, so an older one is used, without its timer start events';
    this.#notes.push(
      ...noteIfAny(
        'older-version',
        text,
        superseded.map(({ id }) => id),
      ),
    );
    return entries;
  }

  async hierarchies(completeness: CompletenessCheck): Promise<void> {
    let done = 0;
    for await (const hierarchy of this.bundle.read('hierarchies')) {
      this.#hierarchy(hierarchy, completeness);
      this.options.onProgress?.('checking', ++done, this.bundle.counts.hierarchies);
    }
  }

  #hierarchy(hierarchy: Hierarchy, completeness: CompletenessCheck): void {
    const { rootKey, entries } = hierarchy;
    const tally = this.#tallyOf(hierarchy);
    this.#processInstances += Math.max(1, processInstanceKeysOf(hierarchy).length);
    if (this.#selection.skipsHierarchy(hierarchy)) {
      tally.verdicts.skipped++;
      return;
    }
    // If the reader has rejected the hierarchy, the engine's check is skipped, because it would report only the consequences.
    const findings = hierarchy.findings.some(isRejection)
      ? hierarchy.findings
      : [
          ...hierarchy.findings,
          ...withCause(completeness.ofHierarchy(hierarchy), this.#dryRun.hierarchy(rootKey, entries)),
        ];
    const verdict = findings.some(isRejection) ? 'rejected' : findings.length > 0 ? 'derived' : 'exact';
    tally.verdicts[verdict]++;
    tally.findings.add(findings, rootKey);
    this.#counts.hierarchies++;
    this.#rootKeys.add(rootKey);
    if (verdict === 'rejected') return;
    for (const entry of entries) {
      this.#forecaster.add(entry);
      if ('key' in entry.value) this.#noteKey(entry.value.key);
    }
  }

  async messages(): Promise<void> {
    for await (const entry of this.bundle.read('messages')) {
      if (this.#selection.skipsMessage(entry)) continue;
      const key = keyOfMessage(entry);
      const isOrphan = entry.type === 'START_LOCK' && !this.#rootKeys.has(key);
      this.#messageFindings.add(isOrphan ? [LOCK_WITHOUT_INSTANCE] : this.#dryRun.message(entry), key);
      this.#forecaster.add(entry);
      this.#counts.messages++;
    }
  }

  async report(server: ServerConnection | undefined, completeness: CompletenessCheck): Promise<CheckReport> {
    const { bundle, state } = this;
    const plan = await planSharedData(bundle, server);
    const documents = await documentsOf(bundle);
    this.#tenantIds.delete(DEFAULT_TENANT_ID);
    const serverFindings = server &&
      state && [
        ...findingsOfState(bundle, this.#counts, state),
        ...(await findingsOfTenants(server, bundle, [...this.#tenantIds])),
        ...(await findingsOfStores(server, documents.storeIds)),
        ...findingsOfPlan(plan),
      ];
    const source = this.#newGroups().add(this.#sourceFindings()).add(completeness.ofSource());
    for (const key of this.#rootKeys.repeated()) source.add([REPEATED_HIERARCHY], key);
    const report = {
      counts: this.#counts,
      processInstances: this.#processInstances,
      processes: [...this.#processes]
        .sort(([one], [other]) => (one < other ? -1 : 1))
        .map(([, { verdicts, findings, ...process }]) => ({
          ...process,
          ...verdicts,
          findings: findings.all,
        })),
      source: source.all,
      resources: this.#resourceFindings.all,
      messages: this.#messageFindings.all,
      server: serverFindings && this.#newGroups().add(serverFindings).all,
      notes: [...this.#notes, ...this.#furtherNotes(completeness), ...plan.notes, ...documents.notes],
      atRelease: this.#forecaster.forecast,
    };
    return { canBeApplied: allFindingsOf(report).every(({ isAccepted }) => isAccepted), ...report };
  }

  /**
   * Returns the findings about the source system. If the user has given the number of running instances in the source, it is
   * compared with the bundle. That comparison replaces the bundle's own findings about uncounted or missing instances.
   */
  #sourceFindings(): readonly Finding[] {
    const { findings } = this.bundle.source;
    const { runningInstances } = this.options;
    if (runningInstances === undefined) return findings;
    const others = findings.filter(
      ({ kind }) => kind !== 'uncounted-instances' && kind !== 'missing-instances',
    );
    if (runningInstances === this.#processInstances) return others;
    const reason = `The source has ${runningInstances} running process instances, but the bundle has ${this.#processInstances}.`;
    const remedy =
      'Count again while the source is paused, including called instances. If the numbers still differ, read a more complete source.';
    return [...others, { kind: 'missing-instances', verdict: 'rejected', reason, remedy }];
  }

  #furtherNotes({ undeployed, suppliedFiles }: CompletenessCheck): readonly Note[] {
    const from = this.bundle.source.routingPartitionCount;
    const to = this.state?.status.routingPartitionCount ?? from;
    return [
      ...noteIfAny(
        'undeployed',
        'Models refer to these, but they are skipped or the source lacks them too',
        undeployed,
      ),
      ...noteIfAny(
        'supplied-files',
        'These files are from --models, and no checksum of the source confirms them',
        suppliedFiles,
      ),
      ...noteIfAny(
        'other-routing',
        "Messages and their subscriptions move to the partitions of the server's routing",
        to > from ? [`${to} partitions instead of ${from}`] : [],
      ),
      ...noteIfAny(
        'key-clash',
        'Authorizations on the server have these keys of the bundle too, which is no obstacle',
        [...this.#clashingKeys].map(keyToText),
      ),
      ...noteIfAny(
        'unknown-keys',
        'These skipped keys name nothing in the bundle',
        this.#selection.unusedKeys.map(keyToText),
      ),
    ];
  }

  #noteKey(key: Key): void {
    if (this.takenKeys.has(key)) this.#clashingKeys.add(key);
  }

  #tallyOf({ bpmnProcessId, tenantId }: Hierarchy): ProcessTally {
    const id = `${tenantId} ${bpmnProcessId}`;
    const verdicts = { exact: 0, derived: 0, rejected: 0, skipped: 0 };
    return this.#processes.getOrInsertComputed(id, () => ({
      bpmnProcessId,
      tenantId,
      verdicts,
      findings: this.#newGroups(),
    }));
  }

  #newGroups(): FindingGroups {
    return new FindingGroups(this.options.accept ?? []);
  }
}

const LOCK_WITHOUT_INSTANCE: Finding = {
  kind: 'lock-without-instance',
  verdict: 'rejected',
  reason:
    'A message has started this instance and still locks its correlation key, but the bundle lacks the instance.',
  remedy: 'Read the source again while it is paused, or skip the key.',
};

const REPEATED_HIERARCHY: Finding = {
  kind: 'repeated-instance',
  verdict: 'rejected',
  reason: 'The bundle has this instance more than once.',
  remedy: 'Correct the reader that has written the bundle, or skip the key.',
};

/**
 * Combines the findings about missing source data with the engine's findings. If data is missing, an element can seem to be
 * between two states, and the engine reports `not-at-rest`. That finding advises letting the source system run on, which would
 * not help here. So it is changed to `incomplete`.
 */
function withCause(missing: readonly Finding[], ofEngine: readonly Finding[]): readonly Finding[] {
  const isUnseen = missing.some(({ kind }) => kind === 'unseen-state' || kind === 'incomplete-source');
  return [
    ...missing,
    ...ofEngine.map((each) =>
      isUnseen && each.kind === 'not-at-rest' ? finding('incomplete', each.reason) : each,
    ),
  ];
}

function isRejection({ verdict }: Finding): boolean {
  return verdict === 'rejected';
}

async function documentsOf(
  bundle: Bundle,
): Promise<{ storeIds: ReadonlySet<string>; notes: readonly Note[] }> {
  const storeIds = new Set<string>();
  const missing: string[] = [];
  for await (const document of bundle.read('documents')) {
    const { storeId, documentId } = document.reference;
    if ('content' in document) storeIds.add(storeId);
    else missing.push(`${documentId} (${document.missingBecause})`);
  }
  const text = 'Variables refer to these documents, but the bundle does not have them';
  return { storeIds, notes: noteIfAny('missing-documents', text, missing) };
}
