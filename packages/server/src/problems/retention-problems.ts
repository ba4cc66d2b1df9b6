/** Reports retention settings that do not have the effect that they suggest. */
import { looseProcessId, retentionByProcess } from '@grevy/api/process-retention';
import type { BrokerLogger } from '@grevy/broker';
import { FULL_ACCESS, type Runtime } from '@grevy/protocol';
import { pagesOf, type ReadModel, type Retention } from '@grevy/read-model';
import type { ServerProblem } from '@grevy/rest';
import { withTimeout } from '@grevy/runtime';
import { RETENTION_CHECK_WAIT_MS } from '../limits.js';

interface RetentionProblemsOptions {
  /** The warnings that were found and logged when the configuration was read. */
  warnings(): readonly string[];
  retention(): Retention;
  readonly readModel: ReadModel | undefined;
  readonly runtime: Runtime;
  readonly logger: Pick<BrokerLogger, 'warn'>;
}

const SETTING = 'grevy.readModel.retentionOfProcess';

export class RetentionProblems {
  /**
   * The messages about entries of `retentionOfProcess` that match no deployed process, or undefined until the processes have been
   * read.
   */
  #mismatches: readonly string[] | undefined;
  #checking: Promise<void> | undefined;

  constructor(private readonly options: RetentionProblemsOptions) {}

  /**
   * Returns the problems of the retention settings. If a setting matched no process at the last check, the check is repeated
   * first, because the process may have been deployed since. The wait for that check is short, so that the broker's report is not
   * delayed.
   */
  async list(): Promise<readonly ServerProblem[]> {
    if (this.#mismatches?.length !== 0)
      await withTimeout(this.check(), this.options.runtime, RETENTION_CHECK_WAIT_MS);
    return [...this.options.warnings(), ...(this.#mismatches ?? [])].map((message) => ({
      reason: 'RETENTION_UNCLEAR',
      subject: message.split(' ', 1).join(),
      message,
    }));
  }

  /**
   * Compares the settings with the deployed processes, and never rejects. If the history cannot be read, which is a separate
   * problem, the last findings stay.
   */
  check(): Promise<void> {
    return (this.#checking ??= this.#compare()
      .catch(() => undefined)
      .finally(() => (this.#checking = undefined)));
  }

  async #compare(): Promise<void> {
    const { readModel, logger } = this.options;
    const retention = this.options.retention();
    const hasEntries = readModel !== undefined && Object.keys(retention.ofProcess).length > 0;
    const found = hasEntries ? mismatchesOf(retention, await processIdsOf(readModel)) : [];
    for (const message of found) if (this.#mismatches?.includes(message) !== true) logger.warn({}, message);
    this.#mismatches = found;
  }
}

async function processIdsOf(readModel: ReadModel): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  const comparison = { operator: '$eq', value: true } as const;
  const latest = { kind: 'field', field: 'isLatestVersion', comparison } as const;
  for await (const rows of pagesOf(readModel, 'process-definitions', latest, FULL_ACCESS))
    for (const { processDefinitionId } of rows) ids.add(processDefinitionId);
  return ids;
}

function mismatchesOf({ afterEndMs, ofProcess }: Retention, processIds: ReadonlySet<string>): string[] {
  const entries = Object.entries(ofProcess);
  const retentionOf = retentionByProcess(afterEndMs, entries);
  const byLooseId = new Map([...processIds].map((id) => [looseProcessId(id), id]));
  return entries.flatMap(([name, retentionMs]) => {
    if (processIds.has(name)) return [];
    const near = byLooseId.get(looseProcessId(name));
    if (near === undefined)
      return `${SETTING}.${name} matches no deployed process. Correct the ID, or remove the entry.`;
    const effect =
      retentionOf(near) === retentionMs
        ? 'It is applied, because it does not delete history sooner'
        : 'It is not applied, because it would delete history sooner';
    return `${SETTING}.${name} differs in spelling from the process ${near}. ${effect}. Write ${SETTING}.${near} in the settings file instead.`;
  });
}
