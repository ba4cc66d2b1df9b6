/** Reads the process instances that the caller has started. The caller needs no permission for that (ADR 205). */
import type { OwnRequest, RequestPage, RequestSearch, RequestStep, RequestWithHistory } from '@grevy/api';
import { containsWords, instanceCaseName, keyInText } from '@grevy/api/search';
import { withAllPermissions } from '@grevy/protocol';
import type { FoundRequest, RequestPlace } from '@grevy/read-model';
import type { Call } from '../call.js';
import { MAX_REQUESTS_PER_PAGE, MAX_SEARCHED_REQUESTS, SEARCHED_REQUESTS_PER_QUERY } from '../limits.js';
import { invalidArgument } from '../problem.js';

const CURSOR = /^(\d{1,16})-(\d{1,19})$/;

/** Searches the caller's own requests. The text is compared after masking, so a search reveals nothing about a masked value. */
export async function searchOwnRequests(request: RequestSearch, call: Call): Promise<RequestPage> {
  const { limit, processInstanceKeys } = request;
  if (limit < 1 || limit > MAX_REQUESTS_PER_PAGE) {
    throw invalidArgument(
      `The value for limit is '${limit}' but must be from 1 to ${MAX_REQUESTS_PER_PAGE}.`,
    );
  }
  let after = request.after === undefined ? undefined : placeOf(request.after);
  const text = request.search.trim();
  const key = keyInText(text);
  if (key !== undefined && after === undefined && processInstanceKeys?.includes(key) !== false) {
    const [named] = await readRequests(call, [key], undefined, 1);
    if (named !== undefined) return { items: [resultOf(named, call)], nextCursor: null };
  }
  const matches = matcherOf(text);
  const items: OwnRequest[] = [];
  // One extra request is read to find out whether there is another page.
  const perQuery = text === '' ? limit + 1 : SEARCHED_REQUESTS_PER_QUERY;
  for (let read = 0; read < MAX_SEARCHED_REQUESTS; read += perQuery) {
    const found = await readRequests(call, processInstanceKeys, after, perQuery);
    for (const each of found) {
      const item = resultOf(each, call);
      if (matches(item)) {
        if (items.length === limit) return { items, nextCursor: cursorOf(after) };
        items.push(item);
      }
      after = { startedMs: each.startedMs, processInstanceKey: each.processInstanceKey };
    }
    if (found.length < perQuery) return { items, nextCursor: null };
  }
  return { items, nextCursor: cursorOf(after) };
}

/** Returns one of the caller's requests. The result is undefined both for an unknown key and for another user's instance. */
export async function findOwnRequest(
  processInstanceKey: string,
  call: Call,
): Promise<RequestWithHistory | undefined> {
  const [found] = await readRequests(call, [processInstanceKey], undefined, 1, { withHistory: true });
  if (found?.history === undefined) return undefined;
  const history = {
    ...found.history,
    timeline: found.history.timeline.map(({ processInstanceKey: _calledInstance, ...step }) => ({
      ...step,
      userTaskKey: ownTaskKey(step, call),
    })),
  };
  return { ...resultOf(found, call), history };
}

function ownTaskKey(
  step: Pick<RequestStep, 'assignee' | 'userTaskKey'>,
  { access: { sender } }: Call,
): string | null {
  return sender === undefined || sender.name === step.assignee ? step.userTaskKey : null;
}

/**
 * Reads the process instances that the calling user has started. A caller that is a client application gets none. On a server
 * without sign-in, it reads the instances with the given keys, under the ordinary permissions.
 */
async function readRequests(
  call: Call,
  processInstanceKeys: readonly string[] | undefined,
  after: RequestPlace | undefined,
  limit: number,
  { withHistory = false } = {},
): Promise<readonly FoundRequest[]> {
  const { access } = call;
  const { sender } = access;
  const readModel = await call.readModel();
  if (sender === undefined) {
    const query = {
      startedBy: undefined,
      processInstanceKeys: processInstanceKeys ?? [],
      after,
      limit,
      withHistory,
    };
    return readModel.ask('requests', query, access);
  }
  if (sender.kind !== 'user') return [];
  const query = { startedBy: sender.name, processInstanceKeys, after, limit, withHistory };
  return readModel.ask('requests', query, withAllPermissions(access));
}

/** Builds the response field by field, so that nothing else of the query's result can reach the caller. */
function resultOf(found: FoundRequest, call: Call): OwnRequest {
  const { processDefinitionId, businessId, variables, localVariables, startedMs } = found;
  const isMasked = call.access.maskedVariables.length > 0;
  return {
    processInstanceKey: found.processInstanceKey,
    processDefinitionId,
    processName: found.processName,
    tenantId: found.tenantId,
    caseName: instanceCaseName({ processDefinitionId, businessId, variables, isMasked }, localVariables),
    startDate: startedMs === 0 ? null : new Date(startedMs).toISOString(),
    endDate: found.endDate,
    state: found.state,
    steps: found.steps.map(
      ({ name, isUserTask, assignee, candidateUsers, candidateGroups, userTaskKey }) => ({
        name,
        isUserTask,
        assignee,
        candidateUsers,
        candidateGroups,
        userTaskKey: ownTaskKey({ assignee, userTaskKey }, call),
      }),
    ),
    hasMoreSteps: found.hasMoreSteps,
    outcome: found.outcome,
  };
}

/** Returns a matcher for the search text. Digits match the end of a key, because keys share their first digits. */
function matcherOf(text: string): (request: OwnRequest) => boolean {
  const hasWords = containsWords(text);
  const digits = text.replace(/\s/g, '');
  return ({ processName, processDefinitionId, caseName, outcome, processInstanceKey }) =>
    hasWords(processName || processDefinitionId, caseName ?? '', outcome ?? '') ||
    processInstanceKey.endsWith(digits);
}

function cursorOf(place: RequestPlace | undefined): string | null {
  return place === undefined ? null : `${place.startedMs}-${place.processInstanceKey}`;
}

function placeOf(cursor: string): RequestPlace {
  const [, startedMs, processInstanceKey] = CURSOR.exec(cursor) ?? [];
  if (processInstanceKey === undefined)
    throw invalidArgument(`The value for after is '${cursor}' but must be the nextCursor of a response.`);
  return { startedMs: Number(startedMs), processInstanceKey };
}
