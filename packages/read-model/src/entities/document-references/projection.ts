/**
 * Records the document references in variables and messages. A reference is kept when its variable is overwritten, because the
 * former value is kept too.
 */
import type { MessageValue } from '@grevy/protocol';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { referencesIn } from './references.js';

export const INTO_REFERENCES =
  'INTO documentReferences (holder, document, proof, tenantId, isMessage, writtenMs)';

/**
 * The SQL conflict clause that marks a document reference as in use again. Retention marks references as unused when it removes a
 * running instance's old history, but the instance may later write the same reference again.
 */
export const RENEW_REFERENCE =
  'ON CONFLICT DO UPDATE SET writtenMs = max(writtenMs, excluded.writtenMs), releasedMs = NULL WHERE isErased = 0';

export const INSERT_REFERENCE = `INSERT ${INTO_REFERENCES} VALUES (?, ?, ?, ?, ?, ?) ${RENEW_REFERENCE}`;

/**
 * Projects the document references of published messages and of kept job results, which may never become variables.
 * `applyVariable` handles those of variables, because variables also come from imports and from the engine's state.
 */
export function projectDocumentReferences(tables: Tables): Projector<never> {
  return {
    everyRecord: ({ valueType, intent, key, value, timestamp }) => {
      if (valueType === 'MESSAGE' && intent === 'PUBLISHED') noteDocumentsOfMessage(tables, key, value);
      if (valueType !== 'PROCESS_INSTANCE_SUSPENSION' || value.commandValue?.type !== 'JOB') return;
      const result = value.commandValue.value;
      noteDocumentsOfInstance(tables, { value: { ...result, value: result.variables }, timestamp });
    },
  };
}

interface WrittenValue {
  readonly value: string;
  readonly processInstanceKey: number;
  readonly tenantId: string;
}

export function noteDocumentsOfInstance(
  { statements }: Tables,
  { value, timestamp }: { readonly value: WrittenValue; readonly timestamp: number },
): void {
  for (const { document, proof } of referencesIn(value.value))
    statements.add(INSERT_REFERENCE, value.processInstanceKey, document, proof, value.tenantId, 0, timestamp);
}

export function noteDocumentsOfMessage({ statements }: Tables, key: number, message: MessageValue): void {
  for (const { variables } of [message, ...message.inbound.variants]) {
    for (const { document, proof } of referencesIn(variables))
      statements.add(INSERT_REFERENCE, key, document, proof, message.tenantId, 1, 0);
  }
}
