/** Whether the server remembers what happens, and for how long. */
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
  /** How long what has ended is remembered; 30 days by default. */
  readonly retention?: Retention;
}

/**
 * Undefined for no read model.
 * @throws ConfigurationError when the retention of a process is no duration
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

/** What the operator should know about periods that delete later than they say. */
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
 * Among settings, `order` gives way to `Order` or to `order.v2`, but these may be the IDs of different processes. Earlier releases
 * have ignored an entry that gave way, so it can only lengthen the retention.
 */
function retentionOfProcesses(configuration: Configuration, afterEndMs: number | null) {
  const leaves = configuration.givenLeaves(SETTINGS[OF_PROCESS]);
  const applied = new Map(leaves.map(({ name, raw }) => [name, periodOf(name, raw)]));
  return configuration.writtenLeaves(SETTINGS[OF_PROCESS]).reduce((periods, { name, raw }) => {
    const appliedMs = applied.has(name) ? (applied.get(name) ?? null) : afterEndMs;
    return periods.set(name, longerRetention(appliedMs, writtenPeriod(raw)));
  }, new Map(applied));
}

/** An entry that gave way has never prevented the start, so it means for ever if it is no duration. */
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
