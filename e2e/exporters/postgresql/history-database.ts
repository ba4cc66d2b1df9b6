// A real PostgreSQL for the export, and the comparison of its tables with the searches of /v2.
import pg from 'pg';
import { expect } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { type PostgresServer, startPostgres } from '@grevy/test-support/servers/postgres-server';

type Server = { readonly restAddress: string };

export const PASSWORD = 'p@ss/wörd?';
export const EVENTUALLY = { timeout: 60_000, interval: 250 };

export class HistoryDatabase {
  private constructor(readonly server: PostgresServer) {}

  static async start(): Promise<HistoryDatabase> {
    return new HistoryDatabase(await startPostgres('admin', PASSWORD, 'localhost'));
  }

  url({
    user = 'admin',
    password = PASSWORD,
    host = '127.0.0.1',
    database = 'postgres',
    query = '',
  } = {}): string {
    return `postgresql://${user}:${encodeURIComponent(password)}@${host}:${this.server.port}/${database}${query}`;
  }

  /** Each query has its own connection, because tests halt the server. */
  async query(text: string, ...values: unknown[]) {
    const client = new pg.Client({ connectionString: this.url() });
    await client.connect();
    try {
      return (await client.query(text, values)).rows;
    } finally {
      await client.end();
    }
  }

  /** The first column of all rows. */
  async column(text: string, ...values: unknown[]): Promise<unknown[]> {
    return (await this.query(text, ...values)).map((row) => Object.values(row)[0]);
  }

  /** Waits until every table has exactly the rows that /v2 finds. @returns the number of rows of each table */
  async expectAgreement(server: Server, schema = 'grevy', headers = {}): Promise<Record<string, number>> {
    const counts = {};
    const differences = async () => {
      const found = [];
      for (const [table, { resource, filter, columns }] of Object.entries(COMPARED)) {
        const items = await searchAll(server, resource, headers, filter);
        const rows = await this.query(`SELECT * FROM ${pg.escapeIdentifier(schema)}.${table}`);
        const fromApi = items.map((item) =>
          textOf(Object.values(columns).map((field) => fieldOf(item, field))),
        );
        const exported = rows.map((row) => textOf(Object.keys(columns).map((column) => row[column])));
        const [inApi, inTable] = [new Set(fromApi), new Set(exported)];
        found.push(
          ...fromApi.filter((row) => !inTable.has(row)).map((row) => `${table} lacks ${row}`),
          ...exported.filter((row) => !inApi.has(row)).map((row) => `${table} has ${row}`),
          ...(inTable.size === rows.length ? [] : [`${table} has a row twice`]),
        );
        counts[table] = rows.length;
      }
      return found.slice(0, 10);
    };
    await expect.poll(differences, { ...EVENTUALLY, interval: 1_000 }).toEqual([]);
    return counts;
  }
}

export async function searchAll(server: Server, resource: string, headers = {}, filter = {}) {
  const items = [];
  for (let after; ;) {
    const path = `/${resource}/search${resource === 'variables' ? '?truncateValues=false' : ''}`;
    const { status, body } = await send(server, 'POST', path, {
      body: { filter, page: { limit: 1_000, after } },
      headers,
    });
    if (status !== 200) throw new Error(`${path}: ${status} ${JSON.stringify(body)}`);
    items.push(...body.items);
    if (body.items.length < 1_000) return items;
    after = body.page.endCursor;
  }
}

const fieldOf = (item, field) => (typeof field === 'function' ? field(item) : item[field]) ?? null;

/** `jsonb` sorts the keys of an object. */
const sorted = (_name, value) =>
  value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;
const textOf = (values: unknown[]) => JSON.stringify(values, sorted);

const date = (name: string) => (item) => item[name] && new Date(item[name]);
const orNull = (name: string) => (item) => item[name] || null;

/** /v2 hides only the repeated part of a variable, and the table leaves the whole value out. Both keep the rest beside a masked field. */
const isLeftOut = ({ value }) => value.replaceAll('"iban":"(hidden)"', '').includes('(hidden)');

const PLACE = {
  process_instance_key: 'processInstanceKey',
  process_definition_key: 'processDefinitionKey',
  process_id: 'processDefinitionId',
  element_id: 'elementId',
  element_instance_key: 'elementInstanceKey',
  tenant_id: 'tenantId',
  state: 'state',
};

/** For each table, the field of /v2 that each column has to equal. */
const COMPARED: Record<string, { resource: string; filter?: object; columns: object }> = {
  process_definitions: {
    resource: 'process-definitions',
    columns: {
      process_definition_key: 'processDefinitionKey',
      process_id: 'processDefinitionId',
      name: 'name',
      version: 'version',
      version_tag: 'versionTag',
      resource_name: 'resourceName',
      tenant_id: 'tenantId',
    },
  },
  decision_definitions: {
    resource: 'decision-definitions',
    columns: {
      decision_definition_key: 'decisionDefinitionKey',
      decision_id: 'decisionDefinitionId',
      name: 'name',
      version: 'version',
      decision_requirements_key: 'decisionRequirementsKey',
    },
  },
  process_instances: {
    resource: 'process-instances',
    columns: {
      process_instance_key: 'processInstanceKey',
      process_definition_key: 'processDefinitionKey',
      process_id: 'processDefinitionId',
      process_version: 'processDefinitionVersion',
      state: 'state',
      started_at: date('startDate'),
      ended_at: date('endDate'),
      business_id: 'businessId',
      tags: 'tags',
      root_process_instance_key: 'rootProcessInstanceKey',
      parent_process_instance_key: 'parentProcessInstanceKey',
      parent_element_instance_key: 'parentElementInstanceKey',
      has_incident: 'hasIncident',
      tenant_id: 'tenantId',
    },
  },
  element_instances: {
    resource: 'element-instances',
    columns: { ...PLACE, element_type: 'type', started_at: date('startDate'), ended_at: date('endDate') },
  },
  variables: {
    resource: 'variables',
    columns: {
      variable_key: 'variableKey',
      process_instance_key: 'processInstanceKey',
      scope_key: 'scopeKey',
      name: 'name',
      value: (item) => (isLeftOut(item) ? null : JSON.parse(item.value)),
      is_masked: isLeftOut,
      tenant_id: 'tenantId',
    },
  },
  jobs: {
    resource: 'jobs',
    columns: {
      job_key: 'jobKey',
      ...PLACE,
      job_type: 'type',
      kind: 'kind',
      worker: orNull('worker'),
      retries: 'retries',
      error_code: 'errorCode',
      error_message: 'errorMessage',
      created_at: date('creationTime'),
      ended_at: date('endTime'),
    },
  },
  incidents: {
    resource: 'incidents',
    columns: {
      incident_key: 'incidentKey',
      ...PLACE,
      job_key: 'jobKey',
      error_type: 'errorType',
      error_message: 'errorMessage',
      created_at: date('creationTime'),
    },
  },
  user_tasks: {
    resource: 'user-tasks',
    columns: {
      user_task_key: 'userTaskKey',
      ...PLACE,
      assignee: 'assignee',
      candidate_groups: 'candidateGroups',
      candidate_users: 'candidateUsers',
      priority: 'priority',
      due_at: date('dueDate'),
      created_at: date('creationDate'),
      ended_at: date('completionDate'),
    },
  },
  decision_instances: {
    resource: 'decision-instances',
    columns: {
      decision_evaluation_key: 'decisionEvaluationKey',
      decision_number: (item) => Number(item.decisionEvaluationInstanceKey.split('-')[1]),
      decision_definition_key: 'decisionDefinitionKey',
      decision_id: 'decisionDefinitionId',
      process_instance_key: 'processInstanceKey',
      state: 'state',
      failure: 'evaluationFailure',
      result: ({ result }) => JSON.parse(result || 'null'),
      evaluated_at: date('evaluationDate'),
      tenant_id: 'tenantId',
    },
  },
  audit_log: {
    resource: 'audit-logs',
    columns: {
      audit_log_key: 'auditLogKey',
      occurred_at: date('timestamp'),
      actor_type: 'actorType',
      actor_id: 'actorId',
      operation: 'operationType',
      entity_type: 'entityType',
      entity_key: orNull('entityKey'),
      result: 'result',
      description: 'entityDescription',
      related_entity_id: 'relatedEntityKey',
      process_instance_key: 'processInstanceKey',
      process_id: 'processDefinitionId',
      user_task_key: 'userTaskKey',
      batch_operation_key: 'batchOperationKey',
      tenant_id: 'tenantId',
    },
  },
};
