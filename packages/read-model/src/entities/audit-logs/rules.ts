/** Builds the audit entry for a change of the installation's rules (ADR 340). */
import {
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  DEFAULT_TENANT_ID,
  formatAuditDescription,
  type RulesValue,
} from '@grevy/protocol';
import type { Tables } from '../../projection/tables.js';
import { senderOf } from '../variables/authors.js';
import { AuditResult } from './row.js';
import type { Subject } from './subjects.js';

/** The actor that the audit log shows for a change of the rules. */
const SETTINGS = { kind: 'client', name: 'settings' } as const;

export function subjectOfRules(tables: Tables, { changed }: RulesValue): Subject {
  return {
    entityType: AUDITED_ENTITIES.indexOf('RESOURCE'),
    operationType: AUDITED_OPERATIONS.indexOf('UPDATE'),
    actor: senderOf(tables, { sender: SETTINGS }),
    result: AuditResult.SUCCESS,
    tenantId: DEFAULT_TENANT_ID,
    description: formatAuditDescription({ kind: 'Rules', detail: changed.join(', ') }),
  };
}
