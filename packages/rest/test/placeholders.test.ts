// No field of a response is a placeholder. A field with the same value in every response needs a reason here.
// @module-tag long
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { send } from '@grevy/test-support/rest/rest-calls';

const NO_RESPONSE = 'The object is no response; it only has a field of the same name.';
const EMPTY_CASE = 'It is the true value where there is nothing to report.';
const EXACT_COUNT = 'Everything is counted.';
const WHOLE_VALUE = 'The value has just been read in full.';

/** By the file below `src`: the fields of responses to which it gives an empty literal. */
const EMPTY_LITERALS = {
  'bound-models.ts': { links: 'A form links to no other file.' },
  'case-erasure.ts': { batchOperationKey: EMPTY_CASE },
  'cluster-status.ts': { 'brokers change partitions replicationFactor': EMPTY_CASE },
  'connectors/connector-reports.ts': { size: NO_RESPONSE },
  'deployment-result.ts': {
    'decisionDefinition decisionRequirements form processDefinition resource':
      'Each entry replaces one of them.',
  },
  'documents/case-documents.ts': { tenantId: NO_RESPONSE },
  'http/admission.ts': { 'groups tenants': NO_RESPONSE },
  'http/location.ts': { search: NO_RESPONSE },
  'identity/own-holdings.ts': { 'authorizations memberships': EMPTY_CASE },
  'identity/search-in-memory.ts': { hasMoreTotalItems: EXACT_COUNT },
  'inbox/cases.ts': { text: NO_RESPONSE },
  'inbox/inbox.ts': { hasMoreTotalItems: 'On the last page, the number of all tasks is known.' },
  'conditions.ts': { value: NO_RESPONSE },
  'job-activity.ts': { 'rows workers': NO_RESPONSE },
  'jobs/statistics.ts': { 'count lastUpdatedAt': EMPTY_CASE },
  'mcp/mcp-server.ts': { id: 'JSON-RPC gives this id to the error for a request that cannot be read.' },
  'mcp/process-tools.ts': { 'correlationKey properties value': NO_RESPONSE },
  'operations/cluster.ts': {
    'c8Links salesPlanType stage': "They describe Camunda's cloud service.",
    'expiresAt isCommercial': 'Grevy has no licence key.',
    description: 'A tenant that is not stored has none.',
    'enabled maxJobTypeLength maxTenantIdLength maxUniqueKeys maxWorkerNameLength':
      'Job metrics are not exported in batches. Their statistics are counted on request, without these limits.',
  },
  'operations/grevy/answers.ts': { answers: EMPTY_CASE },
  'operations/grevy/import-history.ts': { retention: EMPTY_CASE },
  'operations/grevy/instances.ts': { reasons: EMPTY_CASE },
  'operations/job-statistics.ts': { isIncomplete: EXACT_COUNT },
  'operations/process-instances.ts': { items: EMPTY_CASE },
  'people/task-readers.ts': { 'assignee candidateUsers': NO_RESPONSE },
  'process-instances/changed-fields.ts': { isTruncated: 'Only whole values are taken apart.' },
  'process-instances/list-with-cases.ts': { text: NO_RESPONSE },
  'process-instances/migration-dry-run.ts': { fingerprints: EMPTY_CASE },
  'process-instances/modification.ts': { elementId: NO_RESPONSE },
  'process-instances/restart.ts': {
    'differences elementId elementIds isRepeated refusals restartedAs': EMPTY_CASE,
  },
  'requests/own-requests.ts': { nextCursor: 'The last page has no next one.' },
  'rows.ts': { hasMoreTotalItems: EXACT_COUNT },
  'sign-in/claim-sources.ts': { 'isComplete values': NO_RESPONSE },
  'sign-in/issuer-sessions.ts': { value: NO_RESPONSE },
  'whole-values.ts': { isTruncated: WHOLE_VALUE },
};

it('has a reason for every field of a response that an operation fills with an empty literal', async () => {
  const api = await startEmbeddedApi({ partitionCount: 1 });
  const { body: openApi } = await send(api, 'GET', '/openapi.json');
  await api.stop();
  const properties = new Set<string>();
  const visited = new Set<unknown>();
  const collect = (node): void => {
    if (typeof node !== 'object' || node === null || visited.has(node)) return;
    visited.add(node);
    if (typeof node.$ref === 'string') collect(openApi.components.schemas[node.$ref.split('/').at(-1)]);
    for (const name of Object.keys(node.properties ?? {})) properties.add(name);
    Object.values(node).forEach(collect);
  };
  for (const methods of Object.values(openApi.paths))
    for (const { responses } of Object.values(methods)) collect(responses);
  const source = fileURLToPath(new URL('../src/', import.meta.url));
  const found = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) =>
      [...readFileSync(source + file, 'utf8').matchAll(/\b(\w+): (?:null|0|false|''|\[\]|\{\})(?=,| \})/g)]
        // `from: 0` is the offset of a search's first page.
        .filter(([, name]) => properties.has(name) && name !== 'from')
        .map(([, name]) => `${file} ${name}`),
    );

  const explained = Object.entries(EMPTY_LITERALS).flatMap(([file, fields]) =>
    Object.keys(fields).flatMap((names) => names.split(' ').map((name) => `${file} ${name}`)),
  );
  expect([...new Set(found)].sort()).toEqual(explained.sort());
});
