// What people, the monitor, command lines and clients ask a read model that `write-history.mjs` has written, by name.
import { FULL_ACCESS, keyToText } from '../../packages/protocol/dist/index.js';
import { countItems } from '../../packages/read-model/dist/index.js';
import { MAX_COUNTED_ROWS } from '../../packages/read-model/dist/limits.js';
import { customerIdOf, DOCUMENT_OFFSET } from './start-variables.mjs';
import { definitionKey, instanceKey, TENANTS, timesOf, versionsOfFirst } from './write-history.mjs';

const is = (field, value) => ({ kind: 'field', field, comparison: { operator: '$eq', value } });
const compared = (field, operator, value) => ({ kind: 'field', field, comparison: { operator, value } });
const variable = (name, operator, value) => ({ kind: 'variable', name, comparison: { operator, value } });
const value = (path, operator, value) => ({ kind: 'value', path, comparison: { operator, value } });
const descending = (field) => [{ field, order: 'DESC' }];
const ascending = (field) => [{ field, order: 'ASC' }];
const newestFirst = descending('startDate');
const newestCreated = descending('creationTime');

function list(kind, filters, sort = [], { from = 0, limit = 50, tenantIds, maxTotal } = {}) {
  const query = {
    filter: { kind: 'all', filters },
    sort,
    page: { kind: 'offset', from, limit },
    tenantIds,
    maxTotal,
  };
  return (readModel) => readModel.search(kind, query);
}

/** A page of `cases.search`, for a caller who may read only this process. */
function cases(process, ...filters) {
  const scope = { resourceIds: [process], properties: [] };
  const grants = { PROCESS_DEFINITION: { READ_PROCESS_INSTANCE: scope } };
  const access = { ...FULL_ACCESS, permissions: { kind: 'granted', grants, username: 'shop', groups: [] } };
  const query = { filters: [is('processDefinitionId', process), ...filters], order: 'DESC', limit: 100 };
  return (_readModel, _round, stored) => stored.ask('case-page', query, access);
}

const own = (filter) => ({ ...filter, isOwn: true });

/** The page behind the first one, which is asked for once. */
function next(kind, filters, sort) {
  const filter = { kind: 'all', filters };
  let endCursor;
  return async (readModel) => {
    endCursor ??= (
      await readModel.search(kind, { filter, sort, page: { kind: 'offset', from: 0, limit: 50 } })
    ).endCursor;
    await readModel.search(kind, { filter, sort, page: { kind: 'after', cursor: endCursor, limit: 50 } });
  };
}

const ask = (name, question) => (readModel) => readModel.ask(name, question);

/** How many items a batch operation would have, which its dialog shows. */
const itemCount = (type, filters) => (_readModel, _round, stored) =>
  countItems(stored, type, { kind: 'all', filters }, FULL_ACCESS);

/** @returns functions of the public read model, the number of the round and the server's own read model */
export function questionsAbout(file, size) {
  const { beginMs, endMs } = timesOf(file);
  const date = (share) => new Date(beginMs + share * (endMs - beginMs)).toISOString();
  const total = size.finished + size.running;
  const keyOf = (round) => instanceKey(size.finished + ((round * 7919) % size.running));
  const running = (round) => keyToText(keyOf(round));
  const ofInstance = (ask) => (readModel, round) => ask(running(round))(readModel);
  const largest = keyToText(instanceKey(total));
  const deepest = keyToText(instanceKey(total + size.callDepth));
  const top = keyToText(instanceKey(total + 1));
  const hot = keyToText(definitionKey(versionsOfFirst(size) - 1));
  const messages = (filter) => ask('message-overview', { ...filter, limit: 50, nowMs: endMs });
  // With `maxTotal`, no exact total is counted in the background, whose CPU time would be added to later queries.
  const newest = (...filters) =>
    list('process-instances', filters, newestFirst, { maxTotal: MAX_COUNTED_ROWS });
  const variables = (...filters) => list('variables', filters, [], { maxTotal: MAX_COUNTED_ROWS });
  const active = is('state', 'ACTIVE');
  const firstProcess = is('processDefinitionId', 'process-0');
  const smallProcess = is('processDefinitionId', 'process-77');
  const [, branch, kiosk] = TENANTS;
  const everything = { kind: 'all', filters: [] };
  const hours = { fromHour: Math.floor(beginMs / 3_600_000), toHour: Math.ceil(endMs / 3_600_000) };
  const allVersions = { processDefinitionKey: hot, allVersions: true, nowMs: endMs };
  const statistics = { from: 0, limit: 50 };

  return {
    'all instances, newest first': list('process-instances', [], newestFirst),
    'page 100 of all instances': list('process-instances', [], newestFirst, { from: 5_000 }),
    'the next page of all instances': next('process-instances', [], newestFirst),
    'running instances, newest first': list('process-instances', [active], newestFirst),
    'running instances of the largest process': list(
      'process-instances',
      [active, firstProcess],
      newestFirst,
    ),
    'finished instances, last ended first': list(
      'process-instances',
      [is('state', 'COMPLETED')],
      descending('endDate'),
    ),
    'cancelled instances of the largest process': list(
      'process-instances',
      [is('state', 'TERMINATED'), firstProcess],
      newestFirst,
    ),
    'instances with an incident': list('process-instances', [is('hasIncident', true)], newestFirst),
    'instances by the name of their process': list(
      'process-instances',
      [],
      ascending('processDefinitionName'),
    ),
    'running instances by the name of their process': list(
      'process-instances',
      [active],
      descending('processDefinitionName'),
    ),
    'the next page by the name of the process': next(
      'process-instances',
      [],
      ascending('processDefinitionName'),
    ),
    'instances by the id of their process': list('process-instances', [], descending('processDefinitionId')),
    'instances by the version of their process': list(
      'process-instances',
      [],
      descending('processDefinitionVersion'),
    ),
    'instances by state': list('process-instances', [], descending('state')),
    'instances that were started in one hour': list(
      'process-instances',
      [compared('startDate', '$gte', date(0.5)), compared('startDate', '$lt', date(0.5 + 1 / 600))],
      newestFirst,
    ),
    'instances by the value of a variable': (readModel, round) =>
      list('process-instances', [variable('orderId', '$eq', `"order-${round * 997}"`)])(readModel),
    'values: a value alone': (readModel, round) =>
      newest(value(undefined, '$in', [`order-${round * 997}`]))(readModel),
    'values: the beginning of a value alone': (readModel, round) =>
      newest(value(undefined, '$like', `order-${round + 100}*`))(readModel),
    'values: a comparison that few meet': newest(value('total', '$gt', '99990')),
    'values: a comparison that half meet': newest(value('total', '$gt', '50000')),
    'values: a field that many have': newest(value('customer.city', '$in', ['city-2'])),
    'values: a field that one has': newest(value('customer.name', '$in', ['customer-12'])),
    'values: a field of running instances': newest(active, value('customer.name', '$like', '*12')),
    'values: a wildcard at the beginning': newest(value('orderId', '$like', '*r-4711')),
    'values: a wildcard at the beginning of a value alone': newest(value(undefined, '$like', '*r-4711')),
    'values: a value at any depth': newest({ ...value(undefined, '$in', ['customer-12']), isDeep: true }),
    'values: a random ID': (readModel, round) =>
      newest(value('customerId', '$in', [customerIdOf(round * 997)]))(readModel),
    'values: a random ID alone': (readModel, round) =>
      newest(value(undefined, '$in', [customerIdOf(round * 997)]))(readModel),
    'values: the beginning of a random ID': (readModel, round) =>
      newest(value('customerId', '$like', `${customerIdOf(round).slice(0, 4)}*`))(readModel),
    'values: a value that a fifth has': newest(value('country', '$in', ['CH'])),
    'values: a value that a fifth has, alone': newest(value(undefined, '$in', ['CH'])),
    'values: a frequent value of running instances': newest(active, value('country', '$in', ['CH'])),
    'values: wildcards at both ends': newest(value('email', '$like', '*grevy*')),
    'values: a tag that many have': newest(is('tags', 'region-7')),
    'values: a tag that none has': newest(is('tags', 'phone')),
    'values: a tag alone': newest(value(undefined, '$in', ['region-7'])),
    'values: a business id': newest(is('businessId', 'B-4712')),
    'values: the beginning of a business id': newest(compared('businessId', '$like', 'B-471*')),
    'values: running instances by business id': list('process-instances', [active], ascending('businessId')),
    'values: all by business id, ascending': list('process-instances', [], ascending('businessId')),
    'values: all by business id, descending': list('process-instances', [], descending('businessId')),
    'values: all by key': list('process-instances', [], descending('processInstanceKey')),
    'values: all by end date': list('process-instances', [], ascending('endDate')),
    'cases: of a large process': cases('process-0'),
    'cases: of a small process': cases('process-7'),
    'cases: running ones': cases('process-0', active),
    'cases: with an incident': cases('process-0', is('hasIncident', true)),
    'cases: of one customer': cases('process-0', own(variable('customerId', '$eq', `"${customerIdOf(10)}"`))),
    'cases: with a value that a fifth has': cases('process-0', own(variable('country', '$eq', '"CH"'))),
    'cases: of a small process with that value': cases('process-7', own(variable('country', '$eq', '"CH"'))),
    'cases: with a comparison that few meet': cases('process-0', own(value('total', '$gt', '99990'))),
    'cases: with a tag that many have': cases('process-0', is('tags', 'region-8')),
    'cases: with a tag that none has': cases('process-0', is('tags', 'phone')),
    'cases: with a business id': cases('process-0', is('businessId', 'B-4710')),
    'messages: the newest': messages({}),
    'messages: with a key': (readModel, round) =>
      messages({ correlationKey: `order-${round * 997}` })(readModel),
    'messages: with a name that none has': messages({ messageName: 'payd' }),
    'messages: expired ones': messages({ state: 'EXPIRED' }),
    'messages: rejected ones': messages({ state: 'REJECTED' }),
    'messages: of an instance': ofInstance((processInstanceKey) => messages({ processInstanceKey })),
    'instances by the beginning of a variable': (readModel, round) =>
      list(
        'process-instances',
        [variable('orderId', '$like', `"order-${round + 10}*`)],
        newestFirst,
      )(readModel),
    'instances by a frequent value of a variable': newest(variable('country', '$eq', '"CH"')),
    'instances by a frequent beginning of a variable': newest(variable('orderId', '$like', '"order-1*')),
    'instances by a part of a variable': newest(variable('email', '$like', '*grevy*')),
    'instances at an element': list('process-instances', [
      is('elementId', 'task'),
      is('elementInstanceState', 'ACTIVE'),
      is('processDefinitionKey', hot),
    ]),
    'instances with an error message': list(
      'process-instances',
      [compared('errorMessage', '$like', '*connection to 17*')],
      newestFirst,
    ),
    'instances that one has called': list('process-instances', [is('parentProcessInstanceKey', top)]),
    'instances without a caller': list(
      'process-instances',
      [compared('parentProcessInstanceKey', '$exists', false)],
      newestFirst,
    ),
    'instances of a tenant': list('process-instances', [], newestFirst, { tenantIds: [branch] }),
    'instances of a small tenant': list('process-instances', [], newestFirst, { tenantIds: [kiosk] }),
    'running instances of a small tenant': list('process-instances', [active], newestFirst, {
      tenantIds: [kiosk],
    }),
    'jobs of a small tenant': list('jobs', [], newestCreated, { tenantIds: [kiosk] }),
    'incidents of a small tenant': list('incidents', [active], newestCreated, { tenantIds: [kiosk] }),
    'element instances of a small tenant': list('element-instances', [], [], { tenantIds: [kiosk] }),
    'variables of a small tenant': list('variables', [], [], { tenantIds: [kiosk] }),
    'active incidents, newest first': list('incidents', [active], newestCreated),
    'incidents of a process': list('incidents', [active, smallProcess], newestCreated),
    'incidents with all called instances': list('incidents', [is('withinProcessInstanceKey', top)]),
    // As command lines ask for lists: of one tenant, in the order of their keys.
    'incidents of the tenant': list('incidents', [is('tenantId', TENANTS[0])]),
    'jobs of the tenant': list('jobs', [is('tenantId', TENANTS[0])]),
    'jobs, newest first': list('jobs', [], newestCreated),
    'jobs of a small process': list('jobs', [smallProcess]),
    'job of an element instance': (readModel, round) =>
      list('jobs', [is('elementInstanceKey', keyToText(keyOf(round) + 2))])(readModel),
    'waiting jobs of a type': list('jobs', [is('type', 'work-0'), is('state', 'CREATED')]),
    'jobs that were created in one hour': list('jobs', [
      compared('creationTime', '$gte', date(0.5)),
      compared('creationTime', '$lt', date(0.5 + 1 / 600)),
    ]),
    'user tasks of a person': list('user-tasks', [is('state', 'CREATED'), is('assignee', 'person-17')]),
    'user tasks of a group, newest first': list(
      'user-tasks',
      [is('state', 'CREATED'), is('candidateGroup', 'sales')],
      descending('creationDate'),
    ),
    'element instances, newest first': list('element-instances', [], newestFirst),
    'active element instances': list('element-instances', [active], newestFirst),
    'element instances of an element': list('element-instances', [is('elementId', 'task'), smallProcess]),
    'variables with a value': (readModel, round) =>
      list('variables', [is('value', `"order-${round * 997}"`)])(readModel),
    'variables: the first page': variables(),
    'variables: page 100': list('variables', [], [], { from: 5_000, maxTotal: MAX_COUNTED_ROWS }),
    'variables with a frequent name': variables(is('name', 'country')),
    'variables with a frequent name and value': variables(is('name', 'country'), is('value', '"CH"')),
    'variables with a name and a random ID': (readModel, round) =>
      variables(is('name', 'customerId'), is('value', `"${customerIdOf(round * 997)}"`))(readModel),
    'variables with a name and a part of a value': variables(
      is('name', 'email'),
      compared('value', '$like', '*grevy*'),
    ),
    'variables of a scope': ofInstance((key) => list('variables', [is('scopeKey', key)])),
    'variables of an instance': ofInstance((key) => list('variables', [is('processInstanceKey', key)])),
    'message subscriptions': list('message-subscriptions', []),
    'open subscriptions of a message': list('message-subscriptions', [
      is('messageName', 'paid'),
      is('isOpen', true),
    ]),
    'correlated messages, newest first': list(
      'correlated-message-subscriptions',
      [],
      descending('correlationTime'),
    ),
    'decisions, newest first': list('decision-instances', [], descending('evaluationDate')),
    'evaluations of one decision': list(
      'decision-instances',
      [is('decisionDefinitionId', 'discount')],
      descending('evaluationDate'),
    ),
    'process definitions': list('process-definitions', [], ascending('name'), { limit: 50 }),
    'the latest version of each process': list('process-definitions', [is('isLatestVersion', true)], [], {
      limit: 5_000,
    }),
    'versions of a process': list('process-definitions', [firstProcess], descending('version'), {
      limit: 200,
    }),
    'counts of all processes': ask('definition-statistics', {
      by: 'process',
      sort: descending('activeInstancesWithIncidentCount'),
      ...statistics,
      limit: 5_000,
    }),
    'counts of all versions': ask('definition-statistics', { by: 'version', sort: [], ...statistics }),
    'finished in the last 24 hours': ask('finished-instances', { until: date(1) }),
    'heat map of the largest process': ask('element-statistics', {
      of: { processDefinitionKey: hot, filter: everything },
    }),
    'heat map of running instances': ask('element-statistics', {
      of: { processDefinitionKey: hot, filter: { kind: 'all', filters: [active] } },
    }),
    'durations in the largest process': ask('element-durations', { processDefinitionKey: hot }),
    'performance: trend of the largest process': ask('process-trend', {
      ...allVersions,
      ...hours,
      intervalHours: 24,
    }),
    'performance: common paths': ask('process-paths', { ...allVersions, ...hours }),
    'performance: slowest instances': ask('slowest-instances', { ...allVersions, ...hours }),
    'performance: times at elements': ask('element-times', allVersions),
    'performance: times at elements in a period': ask('element-times', { ...allVersions, period: hours }),
    'dialogs: incidents to retry': itemCount('RESOLVE_INCIDENT', []),
    'dialogs: instances to cancel': itemCount('CANCEL_PROCESS_INSTANCE', []),
    'dialogs: instances of a process to cancel': itemCount('CANCEL_PROCESS_INSTANCE', [firstProcess]),
    'start timers': ask('start-timers', { processDefinitionKey: hot }),
    'flows of the largest process': ask('sequence-flows', { of: { processDefinitionKey: hot } }),
    'causes of incidents': ask('incident-groups', { recentSince: date(0.9999), limit: 50 }),
    'errors of incidents': ask('incident-statistics', { by: 'error', sort: [], ...statistics }),
    'incidents by hour': ask('incident-trend', { from: date(0), to: date(1) }),
    'instances started in a month': ask('usage', { from: date(0), to: date(1) }),
    'jobs by type': ask('job-types', {}),
    'jobs by type, for a small tenant': ask('job-types', { tenantIds: [kiosk] }),
    'commands of clients': ask('command-log', { limit: 50 }),
    'commands of clients, for a small tenant': ask('command-log', { limit: 50, tenantIds: [kiosk] }),
    'commands about an instance': ofInstance((key) =>
      ask('command-log', { processInstanceKey: key, limit: 50 }),
    ),
    'batch operations': list('batch-operations', [], descending('startDate')),
    'an instance': ofInstance((key) => (readModel) => readModel.find('process-instances', key)),
    'what a key belongs to': (readModel, round) =>
      readModel.ask('look-up', { key: keyToText(keyOf(round) + DOCUMENT_OFFSET) }),
    'why an instance waits': ofInstance((key) => ask('waiting-reasons', { processInstanceKey: key })),
    'steps of an instance': ofInstance((key) => ask('instance-steps', { processInstanceKey: key })),
    'an instance in the past': ofInstance((key) =>
      ask('instance-at', { processInstanceKey: key, position: 2 ** 50 }),
    ),
    'elements of the largest instance': list('element-instances', [is('processInstanceKey', largest)]),
    'history of the largest instance': ask('instance-history', { scopeKey: largest, limit: 50 }),
    'all history of the largest instance': ask('instance-history', {
      scopeKey: largest,
      isWhole: true,
      limit: 1_000,
    }),
    'counts in the largest instance': ask('element-statistics', { of: { processInstanceKey: largest } }),
    'steps of the largest instance': ask('instance-steps', { processInstanceKey: largest }),
    'the largest instance in the past': ask('instance-at', {
      processInstanceKey: largest,
      position: 2 ** 50,
    }),
    'why the largest instance waits': ask('waiting-reasons', { processInstanceKey: largest }),
    'callers of the deepest call': ask('call-hierarchy', { processInstanceKey: deepest }),
  };
}
