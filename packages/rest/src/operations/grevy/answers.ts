/**
 * Runs several queries in one request. A page reloads all its data after each change, and most of the cost of a small query is
 * the HTTP request around it.
 */
import { batchedQuery, batchedResponse, listOf, object, type Read } from '@grevy/api';
import type { Runtime } from '@grevy/protocol';
import { withTimeout } from '@grevy/runtime';
import { type RestResponse, ok } from '../../response.js';
import type { Call } from '../../call.js';
import { bodyOfText, jsonBody } from '../../http/request-body.js';
import { encodedJson } from '../../http/responses.js';
import { Router } from '../../http/router.js';
import { JsonPart } from '../../json-value.js';
import { MAX_QUERIES_PER_REQUEST, MAX_WAIT_FOR_RESPONSES_MS, RESPONSE_CACHE_MS } from '../../limits.js';
import { type Operation, operation } from '../../operation.js';
import { invalidArgument, problemOf } from '../../problem.js';

/** The result that tells the client to send a query separately, because it is still running or cannot be answered in a batch. */
const ASK_ALONE = { status: 202 };

/**
 * Builds the operation that answers a batch of queries.
 * @param operations the operations that a query may name; only the shareable ones are served
 */
export function answersOperation(operations: readonly Operation[]): Operation {
  const router = new Router(
    operations.filter(({ isShared, leastRole }) => isShared && leastRole === 'viewer'),
  );
  return operation({
    method: 'POST',
    path: '/grevy/answers',
    summary: 'Answers to several questions; a status of 202 stands for one that has to be asked alone',
    writes: false,
    permission: 'none',
    body: jsonBody(object({ questions: listOf(batchedQuery) })),
    response: ok(object({ answers: listOf(batchedResponse) })),
    isShared: true,
    handle: async ({ body: { questions } }, call) => {
      if (questions.length === 0) return { answers: [] };
      if (questions.length > MAX_QUERIES_PER_REQUEST)
        throw invalidArgument(`Expected at most ${MAX_QUERIES_PER_REQUEST} questions.`);
      const { runtime } = call.services;
      const wanted = new AbortController();
      const batched = call.until(wanted.signal);
      const answers = await promptResponses(
        questions.map((query) => responseTo(query, router, batched)),
        runtime,
      );
      // Some queries were too slow for this response, so the web page will send each of them again as a separate request. The
      // slow queries keep running, so that those later requests find the results in the response cache. They are aborted after
      // the cache's lifetime.
      if (answers.includes(ASK_ALONE)) runtime.after(RESPONSE_CACHE_MS, () => wanted.abort());
      return { answers };
    },
  });
}

/**
 * Waits without a limit for the first result, and only briefly for the others, so that one slow query does not delay the rest.
 */
async function promptResponses(
  answers: readonly Promise<object>[],
  runtime: Runtime,
): Promise<readonly object[]> {
  await Promise.race(answers);
  return Promise.all(
    answers.map(
      async (answer) => (await withTimeout(answer, runtime, MAX_WAIT_FOR_RESPONSES_MS)) ?? ASK_ALONE,
    ),
  );
}

async function responseTo(
  { method, path, body }: Read<typeof batchedQuery>,
  router: Router,
  call: Call,
): Promise<object> {
  try {
    const { pathname, searchParams } = new URL(path, 'http://grevy/');
    const route = router.route(method, pathname.slice(1).split('/').map(decodeURIComponent));
    if (route.kind !== 'found') return ASK_ALONE;
    const { operation, pathValues } = route;
    const response = await operation.serve({ pathValues, query: searchParams, body: bodyOfText(body) }, call);
    return response === undefined ? ASK_ALONE : { status: 200, answer: new JsonPart(textOf(response)) };
  } catch (error) {
    const { status, message } = problemOf(error);
    // After a server error, the client is told to repeat this query as a separate request, which then reports and logs the error.
    return status >= 500 ? ASK_ALONE : { status, detail: message };
  }
}

function textOf(response: NonNullable<RestResponse>): string {
  return encodedJson(response).plain.toString();
}
