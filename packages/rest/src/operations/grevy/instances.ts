/** The operations on one process instance: why it waits, its history, and its state at any point in time. */
import {
  caseSearch,
  EVERYTHING,
  firstWaitingReason,
  flag,
  foundEntity,
  historyPage,
  holdPurpose,
  instanceAt,
  instanceEvents,
  instanceSteps,
  int64,
  integer,
  isRunning,
  key,
  listedInstance,
  listedVariable,
  listOf,
  MAX_VARIABLE_COLUMNS,
  nullable,
  object,
  optional,
  page,
  pageLimit,
  processInstanceResource,
  searchText,
  sortOf,
  text,
  valueSearch,
  variableChange,
  variablePath,
  waitState,
} from '@grevy/api';
import { summaryOf } from '@grevy/api/error-messages';
import { INSTANCE_SORT_FIELDS } from '@grevy/api/search';
import { perResource, unauthorizedReadReason } from '@grevy/protocol';
import { replayLinesOf } from '@grevy/read-model';
import { ok, TextResponse } from '../../response.js';
import { entity, noSuch } from '../../entity.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { withChangedFields } from '../../process-instances/changed-fields.js';
import { listWithCases } from '../../process-instances/list-with-cases.js';
import { listedVariables } from '../../process-instances/listed-variables.js';
import { withOutcomes } from '../../process-instances/outcomes.js';
import { badRequest, conflict, forbidden, invalidArgument } from '../../problem.js';
import { queryItems } from './query-items.js';
import { INSTANCE_QUERY, READS_INSTANCES } from '../../permissions.js';
import { SEARCH_DEPTH, searchDepthOf } from '../../search.js';

const RECORD_LINES = 'application/x-ndjson';

/** The limit on keys in a query string. More would make the request line longer than a server accepts. */
const MAX_QUERIED_INSTANCES = 200;

const tooMany = (count: number) =>
  badRequest(`At most ${MAX_QUERIED_INSTANCES} instances can be asked for, not ${count}.`);

export const INSTANCE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/process-instances/search',
    summary:
      'Search process instances, also by words, with the names of their cases, chosen variables and what the first running ones wait for',
    writes: false,
    permission: READS_INSTANCES,
    isShared: true,
    query: SEARCH_DEPTH,
    body: jsonBody(
      object(
        {
          filter: optional(processInstanceResource.filter, EVERYTHING),
          /**
           * Words that must occur in the case name, which is the display name of a root process instance and its called
           * instances.
           */
          caseName: optional(searchText, ''),
          /** The words to search for within the instance's variable values. */
          contains: optional(searchText, ''),
          /** Lowers the number of instances that `contains` searches in each read model, to get a first result sooner. */
          maxSearchedInstances: optional(integer),
          /**
           * Whether to list only one instance of each case (a root instance and those that it has called). The root instance is
           * preferred if it matches.
           */
          isOnePerCase: optional(flag, false),
          /** Variables of the process instance itself, or fields of them such as `customer.city`. */
          variableNames: optional(listOf(variablePath, MAX_VARIABLE_COLUMNS), []),
          sort: sortOf(...Object.values(INSTANCE_SORT_FIELDS)),
          page,
          reasonsOf: optional(integer, 0),
        },
        'refused',
      ),
    ),
    response: ok(
      object({
        items: listOf(listedInstance),
        reasons: listOf(firstWaitingReason),
        caseSearch: nullable(caseSearch),
        valueSearch: nullable(valueSearch),
        /**
         * The number of matching instances that were left out because `isOnePerCase` lists only one instance per call hierarchy.
         */
        omittedInstances: integer,
        /**
         * The time before which the tags of instances were not searched. It is set only if `searchDepth` has limited the search.
         */
        searchedSince: optional(text),
        variables: listOf(listedVariable),
      }),
    ),
    handle: async (
      {
        body: {
          reasonsOf,
          caseName,
          contains,
          maxSearchedInstances,
          isOnePerCase,
          variableNames,
          ...request
        },
        query,
      },
      call,
    ) => {
      if (reasonsOf > MAX_QUERIED_INSTANCES) throw tooMany(reasonsOf);
      if ((maxSearchedInstances ?? 1) < 1)
        throw invalidArgument('Expected maxSearchedInstances to be at least 1.');
      const cases = await listWithCases(
        { ...request, searchDepth: searchDepthOf(query) },
        { caseName, contains, maxSearchedInstances, isOnePerCase },
        call,
      );
      const list = await withOutcomes(cases, call);
      const listedKeys = list.items.map(({ processInstanceKey }) => processInstanceKey);
      const result = { ...list, variables: await listedVariables(listedKeys, variableNames, call) };
      const running = result.items.filter(isRunning);
      const processInstanceKeys = running
        .slice(0, reasonsOf)
        .map(({ processInstanceKey }) => processInstanceKey);
      if (processInstanceKeys.length === 0) return { ...result, reasons: [] };
      const { items: reasons } = await queryItems('first-waiting-reasons', { processInstanceKeys }, call);
      return { ...result, reasons };
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-instances/{processInstanceKey}/waiting-reasons',
    summary: 'Everything that an instance waits for, and what would move it; incidents first',
    response: ok(object({ items: listOf(waitState), hold: holdPurpose })),
    handle: async ({ path: { processInstanceKey } }, call) => {
      await entity('process-instances', processInstanceKey, call);
      const [reasons, hold] = await Promise.all([
        queryItems('waiting-reasons', { processInstanceKey }, call),
        call.hold(),
      ]);
      return { ...reasons, hold };
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/waiting-reasons',
    summary:
      'For a list of instances: the most important thing that each waits for, and how many more there are',
    query: { processInstanceKeys: text },
    response: ok(object({ items: listOf(firstWaitingReason) })),
    handle: ({ query }, call) => {
      const keys = query.processInstanceKeys.split(',');
      if (keys.length > MAX_QUERIED_INSTANCES) throw tooMany(keys.length);
      return queryItems('first-waiting-reasons', { processInstanceKeys: keys }, call);
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-instances/{processInstanceKey}/steps',
    summary: 'What has happened in an instance, change by change',
    response: ok(instanceSteps),
    handle: async ({ path: { processInstanceKey } }, call) => {
      await entity('process-instances', processInstanceKey, call);
      return call.ask('instance-steps', { processInstanceKey });
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-instances/{processInstanceKey}/events',
    summary: 'Who has done what in an instance and in those that it has called; the latest events, in order',
    query: { before: optional(text), limit: pageLimit, allSteps: optional(flag, false) },
    response: ok(instanceEvents),
    handle: async ({ path: { processInstanceKey }, query }, call) => {
      await entity('process-instances', processInstanceKey, call);
      const wanted = { processInstanceKey, ...query, nowMs: call.services.runtime.now() };
      const found = await call.ask('instance-events', wanted);
      if (found === undefined) throw noSuch('process-instances', processInstanceKey);
      const items = found.items.map(({ sentKey: _sentKey, ...event }) => ({
        ...event,
        // The text is shortened only after masking, because an earlier cut could leave the beginning of a masked value.
        text: event.text && summaryOf(event.text),
        variables: event.variables.flatMap(withChangedFields),
      }));
      return { items, earlierCursor: found.earlierCursor, omissions: found.omissions };
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/process-instances/{processInstanceKey}/records',
    summary: 'What `grevy replay` needs to make a test of an instance: records as lines of JSON',
    permission: perResource(
      'PROCESS_DEFINITION.READ_PROCESS_INSTANCE',
      'PROCESS_DEFINITION.READ_PROCESS_DEFINITION',
      'DECISION_REQUIREMENTS_DEFINITION.READ',
    ),
    response: { status: 200, contentType: RECORD_LINES },
    handle: async ({ path: { processInstanceKey } }, call) => {
      const found = await call.ask('replay-records', { processInstanceKey });
      if (found === undefined) throw noSuch('process-instances', processInstanceKey);
      if (found.missingPermission !== undefined)
        throw forbidden(unauthorizedReadReason(found.missingPermission));
      if (found.gap !== null) throw conflict(`No test can be made of this instance. ${found.gap}`);
      return new TextResponse(RECORD_LINES, replayLinesOf(found));
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-instances/{processInstanceKey}/history',
    summary: 'All element instances in a process instance in the order in which they began, page by page',
    query: { afterKey: optional(key), limit: pageLimit },
    response: ok(historyPage),
    handle: async ({ path: { processInstanceKey }, query }, call) => {
      const whole = { scopeKey: processInstanceKey, isWhole: true };
      return call.ask('instance-history', { ...whole, ...query });
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/scopes/{scopeKey}/history',
    summary: 'The element instances directly in a process instance or an element instance, page by page',
    query: { afterKey: optional(key), limit: pageLimit },
    response: ok(historyPage),
    handle: ({ path: { scopeKey }, query }, call) => call.ask('instance-history', { scopeKey, ...query }),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-instances/{processInstanceKey}/moment',
    summary: 'An instance as it was right after the record with this position',
    query: { position: int64 },
    response: ok(instanceAt),
    handle: async ({ path: { processInstanceKey }, query }, call) => {
      const position = Number(query.position);
      const found = await call.ask('instance-at', { processInstanceKey, position });
      if (found === undefined) throw noSuch('process-instances', processInstanceKey);
      return found;
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/variables/{variableKey}/changes',
    summary: 'The values that a variable has had, and who has set them; the newest first',
    query: { limit: pageLimit },
    response: ok(
      object({
        items: listOf(variableChange),
      }),
    ),
    handle: ({ path: { variableKey }, query }, call) =>
      queryItems('variable-changes', { variableKey, ...query }, call),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/entities/{entityKey}',
    summary: 'What has a key, whatever it is',
    response: ok(foundEntity),
    handle: async ({ path: { entityKey } }, call) => {
      const found = await call.ask('look-up', { key: entityKey });
      if (found === undefined) throw noSuch('entities', entityKey);
      return found;
    },
  }),
];
