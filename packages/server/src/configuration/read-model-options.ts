/** Whether the server remembers what happens, and for how long. */
import { ConfigurationError, SETTINGS, type Configuration } from '@grevy/configuration';
import { messageOf } from '@grevy/protocol/message-of';
import type { Retention } from '@grevy/read-model';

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
  const ofProcess = configuration
    .givenLeaves(SETTINGS['grevy.readModel.retentionOfProcess'])
    .map(({ name, raw }) => [name, retentionOf(name, raw)] as const);
  return {
    retention: {
      afterEndMs: configuration.value(SETTINGS['grevy.readModel.retention']) ?? null,
      ofProcess: Object.fromEntries(ofProcess),
      whileRunningMs: configuration.value(SETTINGS['grevy.readModel.retentionWhileRunning']) ?? null,
      deletesDocuments: configuration.value(SETTINGS['grevy.documents.deleteWithHistory']),
      deletedResourcesMs:
        configuration.value(SETTINGS['grevy.readModel.retentionOfDeletedResources']) ?? null,
      auditMs: configuration.value(SETTINGS['grevy.audit.retention']) ?? null,
    },
  };
}

function retentionOf(processId: string, raw: string | readonly string[]): number | null {
  try {
    return SETTINGS['grevy.readModel.retention'].parse(raw) ?? null;
  } catch (error) {
    const reason = messageOf(error);
    throw new ConfigurationError([`grevy.readModel.retentionOfProcess.${processId}: ${reason}.`]);
  }
}
