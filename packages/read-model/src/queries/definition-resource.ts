/** The file of a definition as it was deployed. */
import { inflateRawSync } from 'node:zlib';
import { type Access, hasAccessToTenant, isPermitted, type Permission } from '@grevy/protocol';
import { lossyText } from '@grevy/protocol/text';
import { xmlText } from '@grevy/xml';
import type { ResourceRow } from '../entities/resources/row.js';
import type { Database } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { keyOf, keyTextOf } from './result-rows.js';

export interface DefinitionResourceQuery {
  /** The kind of the definition. `any` matches every resource with the key, including forms and RPA scripts. */
  readonly kind:
    | 'process-definitions'
    | 'decision-definitions'
    | 'decision-requirements'
    | 'forms'
    | 'linked-resources'
    | 'any';
  readonly key: string;
  /** Whether the result includes `base64`. */
  readonly wantsBytes?: true;
}

export interface DefinitionResource {
  readonly resourceId: string;
  readonly resourceKey: string;
  readonly resourceName: string;
  readonly version: number;
  /** Only processes and RPA scripts have a version tag. */
  readonly versionTag: string | null;
  readonly tenantId: string;
  /** XML of BPMN and DMN, JSON of forms and RPA scripts. */
  readonly content: string;
  /** The file byte for byte, if the query has `wantsBytes`. */
  readonly base64?: string;
}

interface DeployedRow {
  readonly key: number;
  readonly resource: number;
  readonly id: string;
  readonly version: number;
  readonly resourceName: string;
  readonly tenantId: string;
  readonly versionTag?: string | null;
}

/** The column `resource` is the key of the file. A decision has the file of its graph. */
const TABLES: Readonly<Record<Exclude<DefinitionResourceQuery['kind'], 'any'>, string>> = {
  'process-definitions': `
    SELECT d.key, d.key AS resource, processId AS id, version, versionTag, resourceName, tenantId
    FROM definitions d JOIN processes p ON p.id = d.process WHERE d.key = ?`,
  'decision-definitions': `
    SELECT d.key, r.key AS resource, decisionId AS id, d.version, resourceName, d.tenantId
    FROM decisions d JOIN decisionRequirements r ON r.key = d.requirements WHERE d.key = ?`,
  'decision-requirements': `
    SELECT key, key AS resource, requirementsId AS id, version, resourceName, tenantId
    FROM decisionRequirements WHERE key = ?`,
  forms:
    'SELECT key, key AS resource, formId AS id, version, resourceName, tenantId FROM forms WHERE key = ?',
  'linked-resources': `
    SELECT key, key AS resource, resourceId AS id, version, nullif(versionTag, '') AS versionTag, resourceName, tenantId
    FROM linkedResources WHERE key = ? AND isDeleted = 0`,
};

const PERMISSIONS: Readonly<Record<DefinitionResourceQuery['kind'], Permission>> = {
  'process-definitions': 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION',
  'decision-definitions': 'DECISION_DEFINITION.READ_DECISION_DEFINITION',
  'decision-requirements': 'DECISION_REQUIREMENTS_DEFINITION.READ',
  forms: 'RESOURCE.READ',
  'linked-resources': 'RESOURCE.READ',
  any: 'RESOURCE.READ',
};

export const DEFINITION_RESOURCE: QueryDefinition<DefinitionResourceQuery, DefinitionResource | undefined> = {
  permission: 'of-each-kind',
  run: definitionResource,
  merge: (query, shards) => shards.askDefinitions(query),
  mask: hasNoValues,
};

export function definitionResource(
  database: Database,
  { kind, key, wantsBytes }: DefinitionResourceQuery,
  access: Access,
): DefinitionResource | undefined {
  const places = kind === 'any' ? Object.values(TABLES) : [TABLES[kind]];
  for (const place of places) {
    const row = database.prepare<DeployedRow>(place).get(keyOf(key));
    if (row === undefined || !hasAccessToTenant(access, row.tenantId)) continue;
    if (!isPermitted(access.permissions, PERMISSIONS[kind], row.id)) continue;
    const file = fileOf(database, row.resource);
    if (file === undefined) continue;
    return {
      resourceId: row.id,
      resourceKey: keyTextOf(row.key),
      resourceName: row.resourceName,
      version: row.version,
      versionTag: row.versionTag ?? null,
      tenantId: row.tenantId,
      content: contentOf(file, place),
      ...(wantsBytes && { base64: file.toString('base64') }),
    };
  }
  return undefined;
}

function contentOf(file: Buffer, place: string): string {
  // The decoder drops a byte order mark, which `JSON.parse` would reject.
  if (place === TABLES.forms) return lossyText(file);
  return place === TABLES['linked-resources'] ? file.toString() : xmlText(file);
}

/** The file of a deployed resource; undefined if it was deleted with its history. */
export function fileOf(database: Database, key: number): Buffer | undefined {
  const row = database
    .prepare<Pick<ResourceRow, 'content'>>('SELECT content FROM resources WHERE key = ?')
    .get(key);
  return row && inflateRawSync(row.content);
}
