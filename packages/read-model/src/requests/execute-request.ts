/** Answers requests of another process from a read model of this one. */
import { type Access, upgradeNotFinishedMessage } from '@grevy/protocol';
import { accessTo } from '../public-read-model.js';
import type { ReadModel } from '../read-model.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import { type QueriedReadModel, untilAborted } from '../until-aborted.js';
import type { BrokerReadModelRequest, DataRequest, NarrowedResponse, WithCaller } from './broker-request.js';

/**
 * Executes a request on the local read model.
 * @throws {QueryError} for an invalid request
 */
export function executeRequest(
  own: ReadModel,
  request: BrokerReadModelRequest,
  signal?: AbortSignal,
): Promise<unknown> {
  const readModel = untilAborted(own, signal);
  switch (request.kind) {
    case 'search':
      return readModel.search(request.entity, request.query, accessOf(request.query));
    case 'find':
      return readModel.find(request.entity, request.key, accessOf(request));
    case 'ask':
      return readModel.ask(request.name, request.question, accessOf(request.question));
    case 'narrowed':
      return executeNarrowed(readModel, request.request).then((result): NarrowedResponse => ({ result }));
    case 'progress':
      return readModel.progress();
    case 'reached':
      return readModel.reached(request.partitionId, request.position, request.timeoutMs);
    default:
      // An unknown request fails explicitly, so that a gateway of another version does not mistake an empty response for success.
      throw new ReadModelUnavailableError(upgradeNotFinishedMessage('This request'));
  }
}

function accessOf({ tenantIds, sender }: WithCaller<object>): Access {
  return { ...accessTo(tenantIds), sender };
}

function executeNarrowed(readModel: QueriedReadModel, request: DataRequest): Promise<unknown> {
  switch (request.kind) {
    case 'search':
      return readModel.search(request.entity, request.query, request.access);
    case 'find':
      return readModel.find(request.entity, request.key, request.access);
    case 'ask':
      return readModel.ask(request.name, request.query, request.access);
  }
}
