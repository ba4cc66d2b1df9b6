/** Sends a request to a broker of the cluster. */
import type { BrokerRequests } from '@grevy/cluster';
import { ClusterError } from '@grevy/cluster/errors';
import { QueryError, QueryLimitError, ReadModelError, ReadModelUnavailableError } from '@grevy/read-model';
import type { BrokerResponse, BrokerRequest } from './broker-request.js';

/**
 * Sends a request to a broker, and returns its result.
 * @throws {ReadModelUnavailableError} if the broker is unreachable, or has no usable read model
 * @throws {QueryError} if the request is invalid
 */
export async function callBroker(
  requests: BrokerRequests,
  nodeId: number,
  request: BrokerRequest,
  signal?: AbortSignal,
): Promise<unknown> {
  if (signal?.aborted === true) throw new QueryLimitError('CANCELLED');
  const answer = await requests.ask(nodeId, request, signal).catch((error: unknown) => {
    if (!(error instanceof ClusterError)) throw error;
    throw new ReadModelUnavailableError(error.message, { cause: error });
  });
  // The cast is safe, because only brokers of the same cluster respond.
  const { kind, ...rest } = answer as BrokerResponse & { readonly message: string; readonly answer: unknown };
  if (kind === 'answer') return rest.answer;
  if ('status' in rest) throw new QueryLimitError(rest.status);
  if (kind === 'query-error') throw new QueryError(rest.message);
  const text = `Broker ${nodeId} ${rest.message}`;
  throw kind === 'unavailable' ? new ReadModelUnavailableError(text) : new ReadModelError(text);
}
