/** Finds a form that is embedded in a BPMN file (spec 31 §7). The form has the key and the version of its process definition. */
import type { Access } from '@grevy/protocol';
import { embeddedFormOf } from '../entities/process-definitions/model-description.js';
import { READ_DEFINITIONS } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { definitionResource, type DefinitionResource, fileOf } from './definition-resource.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { keyOf } from './result-rows.js';

export interface EmbeddedFormQuery {
  readonly processDefinitionKey: string;
  /** The form key in the model, which is `camunda-forms:bpmn:` followed by an id. */
  readonly reference: string;
}

export const EMBEDDED_FORM: QueryDefinition<EmbeddedFormQuery, DefinitionResource | undefined> = {
  permission: READ_DEFINITIONS,
  run: embeddedForm,
  merge: (query, shards) => shards.askDefinitions(query),
  mask: hasNoValues,
};

export function embeddedForm(
  database: Database,
  { processDefinitionKey: key, reference }: EmbeddedFormQuery,
  access: Access,
): DefinitionResource | undefined {
  const definition = definitionResource(database, { kind: 'process-definitions', key }, access);
  const file = fileOf(database, keyOf(key));
  if (definition === undefined || file === undefined) return undefined;
  const form = embeddedFormOf(file, reference);
  return form && { ...definition, resourceId: form.id, content: form.schema };
}
