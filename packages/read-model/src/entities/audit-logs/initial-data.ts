/** Builds the audit entry for an item that the settings have added to existing identity data (ADR 145). */
import { assignmentOfEntity } from '@grevy/identity';
import {
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  type IdentitySetupValue,
  recordOfEntity,
} from '@grevy/protocol';
import type { Tables } from '../../projection/tables.js';
import { senderOf } from '../variables/authors.js';
import { subjectOfIdentity, subjectOfReadyRole } from './identity-subjects.js';
import { AuditResult } from './row.js';
import type { Subject } from './subjects.js';

/** The actor that the audit log shows for identity data that was added from the settings. */
const SETTINGS = { kind: 'client', name: 'initial data' } as const;

/**
 * Returns the subject of the audit entry for an added identity item.
 * @param value the value of an IDENTITY_SETUP ADDED event
 */
export function subjectOfInitialEntry(tables: Tables, { entries }: IdentitySetupValue): Subject | undefined {
  const entity = entries[0]?.entity ?? undefined;
  if (entity === undefined) return undefined;
  const { valueType, value } = recordOfEntity(entity);
  const assignment = assignmentOfEntity(entity);
  return {
    entityType: AUDITED_ENTITIES.indexOf(valueType),
    operationType: AUDITED_OPERATIONS.indexOf(entity.type === 'MEMBERSHIP' ? 'ASSIGN' : 'CREATE'),
    actor: senderOf(tables, { sender: SETTINGS }),
    result: AuditResult.SUCCESS,
    ...(assignment === undefined
      ? subjectOfIdentity(value)
      : subjectOfReadyRole({ ...assignment, scopes: [assignment.scope] })),
  };
}
