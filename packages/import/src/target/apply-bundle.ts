/**
 * `grevy import apply`: sends a checked bundle to a server, which stays on hold (spec 37 §4). The command keeps no state of its
 * own. After a crash it sends everything again, and the server responds UNCHANGED for the items that it already has.
 */
import { IMPORT_PATHS, type ImportResults } from '@grevy/api';
import { keyOfResource } from '@grevy/engine';
import { entryToJson, keyToText } from '@grevy/protocol';
import type { Bundle } from '../bundle/bundle.js';
import { INSTANCE_REQUESTS_IN_FLIGHT, SHARED_DATA_REQUESTS_IN_FLIGHT } from '../limits.js';
import { checkBundle, type CheckOptions } from './check/check-bundle.js';
import { type CheckReport, type FindingGroup, FindingGroups } from './check/check-report.js';
import { findingOfConflict } from './check/server-findings.js';
import { uploadDocument } from './documents.js';
import { ImportError } from './import-error.js';
import { formatStored, type ImportCounts, importIdOf, readImportState } from './import-status.js';
import { pipeline } from './pipeline.js';
import { batchesOf, partsOf, type RequestItem } from './request-batches.js';
import { keyOfMessage, Selection } from './selection.js';
import type { ServerConnection } from './server-connection.js';
import { applySharedData, planSharedData } from './shared-data/shared-data-plan.js';

export interface ApplyResult {
  /** `not-begun`: the check has failed, and the server is unchanged. `stopped`: the server has rejected something, and is on hold. */
  readonly outcome: 'not-begun' | 'stopped' | 'applied';
  readonly report: CheckReport;
  /** The items that the server has rejected although the check succeeded. */
  readonly rejections: readonly FindingGroup[];
  /** The hierarchies that the server had from an earlier attempt. */
  readonly unchangedHierarchies: number;
}

/**
 * Checks a bundle, and sends it to the server if the check passes.
 * @throws BundleError, ImportError, ServerError, NoResponseError
 */
export async function applyBundle(
  bundle: Bundle,
  server: ServerConnection,
  options: CheckOptions,
): Promise<ApplyResult> {
  const report = await checkBundle(bundle, server, options);
  if (!report.canBeApplied) return { outcome: 'not-begun', report, rejections: [], unchangedHierarchies: 0 };
  const run = new ApplyRun(bundle, server, options, report.counts);
  const isApplied = await run.all();
  const { rejections, unchangedHierarchies } = run;
  return {
    outcome: isApplied ? 'applied' : 'stopped',
    report,
    rejections: rejections.all,
    unchangedHierarchies,
  };
}

const LISTS = {
  resources: { count: 'resources', field: 'entries', inFlight: 1 },
  instances: { count: 'hierarchies', field: 'hierarchies', inFlight: INSTANCE_REQUESTS_IN_FLIGHT },
  messages: { count: 'messages', field: 'entries', inFlight: 1 },
} as const;

class ApplyRun {
  readonly rejections: FindingGroups;
  unchangedHierarchies = 0;
  readonly #importId: string;
  readonly #selection: Selection;

  constructor(
    private readonly bundle: Bundle,
    private readonly server: ServerConnection,
    private readonly options: CheckOptions,
    private readonly counts: ImportCounts,
  ) {
    this.rejections = new FindingGroups(options.accept ?? []);
    this.#importId = importIdOf(bundle.id, counts);
    this.#selection = new Selection(options.skip);
  }

  /**
   * Runs all steps of the import. The server's key counters are raised first, so that newly created identity data cannot get a
   * key that the source has used.
   */
  async all(): Promise<boolean> {
    const highestKeys = this.bundle.source.partitions.map(({ highestKey }) => keyToText(highestKey));
    await this.server.json('POST', IMPORT_PATHS.begin, { bundleId: this.#importId, highestKeys });
    // The server counts the resources, instances and messages that it has received, but not the shared data and documents. The
    // counted kinds are therefore sent last, so that complete counts prove that the whole import has arrived.
    const steps = [
      () => this.#sharedData(),
      () => this.#documents(),
      () => this.#send('resources', this.#resources()),
      () => this.#send('instances', this.#hierarchies()),
      () => this.#send('messages', this.#messages()),
    ];
    for (const step of steps) {
      await step();
      if (this.rejections.all.some(({ isAccepted }) => !isAccepted)) return false;
    }
    const state = await readImportState(this.server);
    if (state.importId === this.#importId && state.isComplete) return true;
    throw new ImportError(
      `Everything was sent, but the server has ${formatStored(state)}. Run "grevy import abort", and apply the bundle again.`,
    );
  }

  async #sharedData(): Promise<void> {
    const plan = await planSharedData(this.bundle, this.server);
    const onProgress = (done: number, total: number) => this.options.onProgress?.('shared-data', done, total);
    this.rejections.add((await applySharedData(plan, this.server, onProgress)).map(findingOfConflict));
  }

  async #documents(): Promise<void> {
    let done = 0;
    await pipeline(this.bundle.read('documents'), SHARED_DATA_REQUESTS_IN_FLIGHT, async (document) => {
      const { reference } = document;
      const reason =
        'content' in document
          ? await uploadDocument(this.server, reference, await document.content())
          : undefined;
      const subject = `document '${reference.documentId}'`;
      if (reason !== undefined)
        this.rejections.add([findingOfConflict({ kind: 'document', subject, reason })]);
      this.options.onProgress?.('documents', ++done, this.bundle.counts.documents);
    });
  }

  async *#resources(): AsyncGenerator<readonly RequestItem[]> {
    const { entries } = await this.#selection.resources(this.bundle);
    for (const entry of entries) yield [{ key: keyOfResource(entry), json: entryToJson(entry) }];
  }

  async *#hierarchies(): AsyncGenerator<readonly RequestItem[]> {
    for await (const hierarchy of this.bundle.read('hierarchies'))
      if (!this.#selection.skipsHierarchy(hierarchy)) yield partsOf(hierarchy);
  }

  async *#messages(): AsyncGenerator<readonly RequestItem[]> {
    for await (const entry of this.bundle.read('messages'))
      if (!this.#selection.skipsMessage(entry))
        yield [{ key: keyOfMessage(entry), json: entryToJson(entry) }];
  }

  async #send(list: keyof typeof LISTS, units: AsyncIterable<readonly RequestItem[]>): Promise<void> {
    const { count, field, inFlight } = LISTS[list];
    let done = 0;
    await pipeline(batchesOf(units), inFlight, async (requests) => {
      let results: ImportResults['items'] = [];
      for (const items of requests) {
        const body = `{"bundleId":${JSON.stringify(this.#importId)},"${field}":[${items.map(({ json }) => json).join(',')}]}`;
        results = (await this.server.json<ImportResults>('POST', IMPORT_PATHS[list], body)).items;
        for (const [index, { outcome, findings }] of results.entries())
          if (outcome === 'REJECTED') this.rejections.add(findings, items[index]?.key);
        if (results.some(({ outcome }) => outcome === 'REJECTED')) break;
      }
      if (list === 'instances')
        this.unchangedHierarchies += results.filter(({ outcome }) => outcome === 'UNCHANGED').length;
      done += results.length;
      this.options.onProgress?.(list, done, this.counts[count]);
    });
  }
}
