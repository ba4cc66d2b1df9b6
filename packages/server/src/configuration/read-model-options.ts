/** Reads whether the server has a read model, and how long it retains history. */
import { longerRetention, retentionByProcess } from '@grevy/api/process-retention';
import {
  ConfigurationError,
  doubtfulPeriods,
  SETTINGS,
  type Configuration,
  type GivenValue,
} from '@grevy/configuration';
import { messageOf } from '@grevy/protocol/message-of';
import type { Retention } from '@grevy/read-model';

const OF_PROCESS = 'grevy.readModel.retentionOfProcess';

export interface ReadModelSettings {
  /** How long ended instances are retained. The default is 30 days. */
  readonly retention?: Retention;
}

/**
 * Returns the read model's settings, or undefined if it is disabled.
 * @throws ConfigurationError if the retention of a process is not a duration
 */
export function readModelOptions(configuration: Configuration): ReadModelSettings | undefined {
  if (!configuration.value(SETTINGS['grevy.readModel.enabled'])) return undefined;
  const afterEndMs = configuration.value(SETTINGS['grevy.readModel.retention']) ?? null;
  return {
    retention: {
      afterEndMs,
      ofProcess: Object.fromEntries(retentionOfProcesses(configuration, afterEndMs)),
      whileRunningMs: configuration.value(SETTINGS['grevy.readModel.retentionWhileRunning']) ?? null,
      deletesDocuments: configuration.value(SETTINGS['grevy.documents.deleteWithHistory']),
      deletedResourcesMs:
        configuration.value(SETTINGS['grevy.readModel.retentionOfDeletedResources']) ?? null,
      auditMs: configuration.value(SETTINGS['grevy.audit.retention']) ?? null,
    },
  };
}

/** Returns warnings about retention settings under which data is kept longer than the configured period suggests. */
export function retentionWarnings(configuration: Configuration): readonly string[] {
  const periods = readModelOptions(configuration)?.retention;
  const retentionOf = retentionByProcess(
    periods?.afterEndMs ?? null,
    Object.entries(periods?.ofProcess ?? {}),
  );
  const lengthened = (periods === undefined ? [] : configuration.writtenLeaves(SETTINGS[OF_PROCESS]))
    .filter(({ name, raw }) => retentionOf(name) !== writtenPeriod(raw))
    .map(
      ({ name }) =>
        `${OF_PROCESS}.${name} clashes with a similar entry, so its history is kept longer than it says. Remove one of them.`,
    );
  return [...doubtfulPeriods(configuration).map(({ message }) => message), ...lengthened];
}

/**
 * Returns the retention period of each process. Setting names ignore case, so an entry for `Order` overrides one for `order`,
 * although these may be different processes. Earlier releases ignored the overridden entry. It is used here only if it lengthens
 * the retention, so that an upgrade never deletes history sooner than before.
 */
function retentionOfProcesses(configuration: Configuration, afterEndMs: number | null) {
  const leaves = configuration.givenLeaves(SETTINGS[OF_PROCESS]);
  const applied = new Map(leaves.map(({ name, raw }) => [name, periodOf(name, raw)]));
  return configuration.writtenLeaves(SETTINGS[OF_PROCESS]).reduce((periods, { name, raw }) => {
    const appliedMs = applied.has(name) ? (applied.get(name) ?? null) : afterEndMs;
    return periods.set(name, longerRetention(appliedMs, writtenPeriod(raw)));
  }, new Map(applied));
}

/**
 * Parses the retention period of a configuration entry that may be overridden by another entry. An invalid duration in an
 * overridden entry must not keep the server from starting, so it is read as "forever" (null).
 */
function writtenPeriod(raw: GivenValue['raw']): number | null {
  try {
    return periodOf('', raw);
  } catch {
    return null;
  }
}

function periodOf(processId: string, raw: string | readonly string[]): number | null {
  try {
    return SETTINGS['grevy.readModel.retention'].parse(raw) ?? null;
  } catch (error) {
    const reason = messageOf(error);
    throw new ConfigurationError([`${OF_PROCESS}.${processId}: ${reason}.`]);
  }
}
