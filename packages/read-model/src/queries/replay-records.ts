/**
 * Rebuilds those log records of a process instance and its called instances that a test needs in order to take the same path. The
 * source is the read model, because the log is soon compacted. So this also works for an instance that ended long ago.
 */
import { inflateRawSync } from 'node:zlib';
import {
  type Access,
  type AnyRecord,
  isPermitted,
  type Key,
  keyToText,
  partitionOfKey,
  type Permission,
  recordToJsonIn,
} from '@grevy/protocol';
import { xmlText } from '@grevy/xml';
import type { ProcessRow } from '../entities/process-definitions/row.js';
import type { ProcessInstanceRow } from '../entities/process-instances/row.js';
import type { FormRow, LinkedResourceRow } from '../entities/resources/row.js';
import { type AwaitedEvent, awaitedEvents } from '../records/awaited-events.js';
import { type InstanceProcess, InstanceRecordBuilder } from '../records/instance-record-builder.js';
import { type FileRecord, type InstanceRecord, Order, RecordList } from '../records/record-list.js';
import { READ_DEFINITIONS, READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import type { UnknownOutcome } from '../storage/states.js';
import { type AboutInstance, askOwnerOfInstance, type QueryDefinition } from './query-definition.js';
import { isVisible, keyOf } from './result-rows.js';

export interface ReplayRecords {
  /** The record of a deployed file is already JSON text, because its bytes could not pass between brokers. */
  readonly records: readonly (InstanceRecord | string)[];
  /** The reason why no test can be made from the records. Null if a test can be made. */
  readonly gap: string | null;
  /** The permission that the caller lacks to read a called instance or a deployed file. If it is set, `records` is empty. */
  readonly missingPermission?: Permission;
}

/**
 * A deployed file. Its content is null if the history never had the content, or if the content has been deleted from the history.
 */
interface FileRow {
  readonly key: Key;
  readonly resourceName: string | null;
  readonly content: Uint8Array | null;
}

interface ProcessFileRow extends FileRow {
  readonly processId: string;
  readonly version: number | null;
}

interface GraphFileRow extends FileRow {
  readonly requirementsId: string;
}

type InstanceRow = ProcessInstanceRow & UnknownOutcome & ProcessFileRow & Pick<ProcessRow, 'tenantId'>;

const INSTANCES = `
  WITH RECURSIVE called (key) AS (VALUES (?) UNION SELECT i.key FROM called JOIN processInstances i ON i.parent = called.key)
  SELECT i.*, processId, tenantId, version, resourceName, content
  FROM called CROSS JOIN processInstances i ON i.key = called.key JOIN processes p ON p.id = i.process
  LEFT JOIN definitions d ON d.key = i.definition LEFT JOIN resources r ON r.key = i.definition ORDER BY i.key`;

const DECISIONS = `
  SELECT DISTINCT r.key, r.requirementsId, resourceName, content FROM decisionInstances i JOIN decisionRequirements r ON r.key = i.requirements
  JOIN resources c ON c.key = r.key WHERE instance = ?`;

const FORMS = `
  SELECT f.key, formId, version, resourceName, content FROM forms f JOIN resources r ON r.key = f.key
  WHERE f.tenantId = ? AND NOT EXISTS (
    SELECT 1 FROM forms newer WHERE newer.formId = f.formId AND newer.tenantId = f.tenantId AND newer.version > f.version)`;

/**
 * Selects the files that were deployed together with a given file. It uses the first deployment of that file, which is the one
 * with the lowest key above the file's key.
 */
const DEPLOYED_TOGETHER = `
  SELECT f.key, processId, d.version, requirementsId, coalesce(d.resourceName, g.resourceName) AS resourceName, content
  FROM deployedFiles f JOIN resources r ON r.key = f.key LEFT JOIN decisionRequirements g ON g.key = f.key
  LEFT JOIN definitions d ON d.key = f.key LEFT JOIN processes p ON p.id = d.process
  WHERE deployment = (SELECT min(deployment) FROM deployedFiles WHERE deployment > ? AND key = ?)`;

const DEPLOYMENT_BINDING = /\bbindingType\s*=\s*["']deployment["']/;

const SCRIPTS = `
  SELECT s.key, resourceId, version, resourceName, content FROM linkedResources s JOIN resources r ON r.key = s.key
  WHERE s.key IN (SELECT max(key) FROM linkedResources WHERE tenantId = ? GROUP BY resourceId)`;

export const REPLAY_RECORDS: QueryDefinition<AboutInstance, ReplayRecords | undefined> = {
  permission: 'of-each-kind',
  run: replayRecords,
  merge: askOwnerOfInstance,
  mask: (result, _query, masking) => {
    const instances = (result?.records ?? []).flatMap((record) =>
      typeof record !== 'string' &&
      'processInstanceKey' in record.value &&
      record.value.processInstanceKey > 0
        ? [keyToText(record.value.processInstanceKey)]
        : [],
    );
    return masking.ofInstances(result, instances);
  },
};

export function replayRecords(
  database: Database,
  { processInstanceKey }: AboutInstance,
  access: Access,
): ReplayRecords | undefined {
  if (!isVisible(database, processInstanceKey, access)) return undefined;
  const root = keyOf(processInstanceKey);
  const list = new RecordList(partitionOfKey(root as Key));
  const files = new Files(database, list);
  const gaps: (string | undefined)[] = [];
  for (const row of database.prepare<InstanceRow>(INSTANCES).all(root)) {
    if (!isPermitted(access.permissions, READ_INSTANCES, row.processId)) return refused(READ_INSTANCES);
    const process = {
      bpmnProcessId: row.processId,
      version: row.version ?? 0,
      processDefinitionKey: row.definition as Key,
    };
    const instance = new InstanceRecordBuilder(database, list, row, process, files.ofInstance(row, process));
    instance.addRecords(row.key === root);
    gaps.push(
      row.isOutcomeUnknown === 1
        ? 'Its outcome is unknown, because its last records are missing.'
        : instance.gap,
    );
  }
  const records = list.records();
  const missing = records
    .flatMap(permissionForFile)
    .find(([permission, id]) => !isPermitted(access.permissions, permission, id));
  if (missing !== undefined) return refused(missing[0]);
  return {
    records: records.map((record) => (isFile(record) ? recordToJsonIn('8.10', record) : record)),
    gap: gaps.find((gap) => gap !== undefined) ?? null,
  };
}

/** Serializes the records as the lines that `grevy replay` reads. */
export function replayLinesOf({ records }: ReplayRecords): string {
  return records
    .map((each) => `${typeof each === 'string' ? each : recordToJsonIn('8.10', each)}\n`)
    .join('');
}

function isFile(record: FileRecord | InstanceRecord): record is FileRecord {
  return 'resource' in record.value;
}

function refused(missingPermission: Permission): ReplayRecords {
  return { records: [], gap: null, missingPermission };
}

/**
 * Returns the permission that is needed to read a file, with its resource id. A form needs none, as it counts as part of its
 * process.
 */
function permissionForFile({ valueType, value }: AnyRecord): readonly (readonly [Permission, string])[] {
  if (valueType === 'PROCESS') return [[READ_DEFINITIONS, value.bpmnProcessId]];
  if (valueType === 'DECISION_REQUIREMENTS')
    return [['DECISION_REQUIREMENTS_DEFINITION.READ', value.decisionRequirementsId]];
  return valueType === 'RESOURCE' ? [['RESOURCE.READ', value.resourceId]] : [];
}

/**
 * Adds a record for each deployed file, such as a BPMN or DMN model, that the process instances have used. Each file is added
 * once.
 */
class Files {
  readonly #events = new Map<Key, ReadonlyMap<string, AwaitedEvent>>();
  readonly #included = new Set<Key>();

  constructor(
    private readonly database: Database,
    private readonly list: RecordList,
  ) {}

  /**
   * Adds the deployed process and decision files that an instance uses to the list of records.
   * @returns the timers, signals and conditions that the BPMN events of its process wait for
   */
  ofInstance(row: InstanceRow, process: InstanceProcess): ReadonlyMap<string, AwaitedEvent> {
    const { processDefinitionKey } = process;
    this.#addDecisions(row);
    const known = this.#events.get(processDefinitionKey);
    if (known !== undefined) return known;
    this.#addProcess({ ...row, key: processDefinitionKey }, row.tenantId);
    const events = awaitedEvents(contentOf(row));
    this.#events.set(processDefinitionKey, events);
    return events;
  }

  #addProcess(row: ProcessFileRow, tenantId: string): void {
    if (this.#isIncluded(row)) return;
    const { key } = row;
    const value = {
      bpmnProcessId: row.processId,
      version: row.version ?? 0,
      processDefinitionKey: key,
      resourceName: row.resourceName ?? '',
      resource: contentOf(row),
    };
    this.list.add({ ...FILE, key, valueType: 'PROCESS', intent: 'CREATED', value });
    const xml = xmlText(value.resource);
    this.#addForms(xml, tenantId);
    this.#addScripts(xml, tenantId);
    if (!DEPLOYMENT_BINDING.test(xml)) return;
    // A process with the binding `deployment` can only be deployed together with the processes and decisions that it calls. Their
    // files are therefore added even if the instance never called them.
    for (const other of this.database
      .prepare<ProcessFileRow | (GraphFileRow & { processId: null })>(DEPLOYED_TOGETHER)
      .all(key, key)) {
      if (other.processId === null) this.#addGraph(other);
      else this.#addProcess(other, tenantId);
    }
  }

  #addDecisions({ key: processInstanceKey }: InstanceRow): void {
    for (const row of this.database.prepare<GraphFileRow>(DECISIONS).all(processInstanceKey)) {
      const used = { processInstanceKey, decisionRequirementsKey: row.key };
      this.list.add({ ...FILE, valueType: 'DECISION_EVALUATION', intent: 'EVALUATED', value: used });
      this.#addGraph(row);
    }
  }

  #addGraph(row: GraphFileRow): void {
    if (this.#isIncluded(row)) return;
    const value = {
      decisionRequirementsId: row.requirementsId,
      decisionRequirementsKey: row.key,
      resourceName: row.resourceName ?? '',
      resource: contentOf(row),
    };
    this.list.add({ ...FILE, valueType: 'DECISION_REQUIREMENTS', intent: 'CREATED', value });
  }

  /**
   * Adds the latest versions of the forms that the process refers to. Only the given tenant is searched, because other tenants
   * may have forms with the same ids.
   */
  #addForms(xml: string, tenantId: string): void {
    for (const row of this.database
      .prepare<FileRow & Pick<FormRow, 'formId' | 'version' | 'resourceName'>>(FORMS)
      .all(tenantId)) {
      const { formId } = row;
      if (!xml.includes(`"${formId}"`) || this.#isIncluded(row)) continue;
      const value = {
        formId,
        version: row.version,
        formKey: row.key,
        resourceName: row.resourceName,
        resource: contentOf(row),
      };
      this.list.add({ ...FILE, valueType: 'FORM', intent: 'CREATED', value });
    }
  }

  /** Adds the newest version of each RPA script that the process links to. */
  #addScripts(xml: string, tenantId: string): void {
    for (const row of this.database
      .prepare<FileRow & Pick<LinkedResourceRow, 'resourceId' | 'version' | 'resourceName'>>(SCRIPTS)
      .all(tenantId)) {
      const { resourceId } = row;
      if (!xml.includes(`"${resourceId}"`) || this.#isIncluded(row)) continue;
      const value = {
        resourceId,
        version: row.version,
        resourceKey: row.key,
        resourceName: row.resourceName,
        resource: contentOf(row),
      };
      this.list.add({ ...FILE, valueType: 'RESOURCE', intent: 'CREATED', value });
    }
  }

  #isIncluded({ key }: FileRow): boolean {
    const isIncluded = this.#included.has(key);
    this.#included.add(key);
    return isIncluded;
  }
}

/** The sort position of the records of deployed files, which come before all other records. */
const FILE = { at: 0, order: Order.CAUSE, timestamp: 0 } as const;

function contentOf({ content }: FileRow): Uint8Array {
  return content instanceof Uint8Array ? inflateRawSync(content) : new Uint8Array();
}
