/** What a thread has answered, as the one who has asked wants it: rows come as text, and are read here. */
import { ENTITIES } from '../entities/entities.js';
import { decodeState, type PointInTimeState } from '../queries/instance-at.js';
import { decodeSteps } from '../queries/instance-steps.js';
import type { Request } from '../requests/request.js';
import { decodePage, type FoundPage } from '../search/rows.js';

export function decodeResult(request: Request, result: unknown): unknown {
  if (request.kind === 'search') return decodePage(ENTITIES[request.entity], result as FoundPage);
  if (request.kind !== 'ask') return result;
  if (request.name === 'instance-at') return decodeState(result as PointInTimeState | undefined);
  if (request.name === 'instance-steps') return decodeSteps(result as string);
  return result;
}
