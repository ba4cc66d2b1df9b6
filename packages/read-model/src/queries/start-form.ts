/** Queries the start form of a process definition. It is either embedded in the model, or the newest version of a linked form. */
import { type Access, withAllPermissions } from '@grevy/protocol';
import { type AboutDefinition, hasNoValues, type QueryDefinition } from './query-definition.js';
import { isDefinitionVisible, keyOf, keyTextOf } from './result-rows.js';
import { definitionResource } from './definition-resource.js';
import { embeddedForm } from './embedded-form.js';
import type { Database } from '../storage/sqlite.js';
import type { DefinitionResource } from './definition-resource.js';
import { READ_DEFINITIONS } from '../search/permissions.js';

export type StartForm = DefinitionResource | undefined;

export const START_FORM: QueryDefinition<AboutDefinition, StartForm> = {
  permission: READ_DEFINITIONS,
  run: startForm,
  merge: (query, shards) => shards.askDefinitions(query),
  mask: hasNoValues,
};

export function startForm(
  database: Database,
  { processDefinitionKey }: AboutDefinition,
  access: Access,
): StartForm {
  if (!isDefinitionVisible(database, processDefinitionKey, access)) return undefined;
  const form = database
    .prepare<{ key: number | null; startFormId: string | null }>(
      `SELECT f.key, startFormId FROM definitions d JOIN processes p ON p.id = d.process
       LEFT JOIN forms f ON f.formId = d.startFormId AND f.tenantId = p.tenantId AND f.isDeleted = 0
       WHERE d.key = ? ORDER BY f.version DESC LIMIT 1`,
    )
    .get(keyOf(processDefinitionKey));
  const key = keyTextOf(form?.key ?? null);
  if (key !== null) return definitionResource(database, { kind: 'forms', key }, withAllPermissions(access));
  const reference = form?.startFormId;
  return typeof reference === 'string'
    ? embeddedForm(database, { processDefinitionKey, reference }, access)
    : undefined;
}
