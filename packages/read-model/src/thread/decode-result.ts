/** Decodes the result of a query thread for its caller. Rows arrive as text, and are parsed here. */
import { ENTITIES } from '../entities/entities.js';
import { decodeQueryResult } from '../queries/run-query.js';
import type { Request } from '../requests/request.js';
import { decodePage, type FoundPage } from '../search/rows.js';

export function decodeResult(request: Request, result: unknown): unknown {
  if (request.kind === 'search') return decodePage(ENTITIES[request.entity], result as FoundPage);
  return request.kind === 'ask' ? decodeQueryResult(request.name, result) : result;
}
