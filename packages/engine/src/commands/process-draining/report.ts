/**
 * Handles PROCESS_DRAINING START and END (spec 36 §8, ADR 119). With START, a partition reports that a deleted definition still
 * has running instances there. With END, it reports that the last of them has ended. END is written by a scheduled check, so that
 * it follows the last instance's remaining commands, which still need the model.
 */
import { keyToText, NO_BYTES, NO_KEY, type ProcessDrainingValue, VALUE_TYPES } from '@grevy/protocol';
import { otherPartitions } from '../../behaviours/partitions/command-distribution.js';
import { DEFAULT_AUTHORIZED_TENANTS, type Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

export const startDraining: CommandHandler<'PROCESS_DRAINING'> = {
  process(processing, { value }) {
    processing.newEvent('PROCESS_DRAINING', 'STARTED', value);
  },
};

export const endDraining: CommandHandler<'PROCESS_DRAINING'> = {
  process(processing, { value }) {
    const { state } = processing;
    const { processDefinitionKey: key, tenantId } = value;
    if (value.partitionId === state.partitionId) {
      const definition = state.processDefinitions.get(key)?.value;
      if (
        definition === undefined ||
        state.drainingDefinitions.ownOf(key) === undefined ||
        state.hasRunningInstances(key)
      ) {
        processing.reject(
          'INVALID_STATE',
          `Expected process definition with key '${keyToText(key)}' to have drained, but it is gone or has running instances`,
        );
        return;
      }
      processing.newEvent('PROCESS', 'DELETED', { ...definition, checksum: NO_BYTES, resource: NO_BYTES });
      reportDraining(processing, 'END', value);
    }
    processing.newEvent('PROCESS_DRAINING', 'ENDED', value);
    if (!value.deletesHistory || state.drainingDefinitions.of(key).length > 0) return;
    const deletion = VALUE_TYPES.HISTORY_DELETION.value.create({
      resourceKey: key,
      resourceType: 'DEFINITION',
      tenantId,
    });
    processing.newEvent('HISTORY_DELETION', 'DEFINITION_DELETED', deletion);
  },
};

/**
 * Reports to all other partitions that the draining of a process definition has started or ended on this partition. Each report
 * is delivered once, and in order (ADR 106).
 */
export function reportDraining(
  processing: Processing,
  intent: 'START' | 'END',
  value: ProcessDrainingValue,
): void {
  for (const partitionId of otherPartitions(processing)) {
    processing.afterCommit({
      kind: 'send-command',
      command: {
        partitionId,
        valueType: 'PROCESS_DRAINING',
        intent,
        key: NO_KEY,
        value,
        authorizedTenants: DEFAULT_AUTHORIZED_TENANTS,
      },
    });
  }
}
