/** What a thread has answered, as the one who has asked wants it: rows come as text, and are read here. */
import { ENTITIES } from '../entities/entities.js';
import { shownMoment, type FoundMoment } from '../questions/instance-at.js';
import { shownSteps } from '../questions/instance-steps.js';
import type { Request } from '../requests/request.js';
import { shown, type FoundPage } from '../search/rows.js';

export function shownAnswer(request: Request, answer: unknown): unknown {
  if (request.kind === 'search') return shown(ENTITIES[request.entity], answer as FoundPage);
  if (request.kind !== 'ask') return answer;
  if (request.name === 'instance-at') return shownMoment(answer as FoundMoment | undefined);
  if (request.name === 'instance-steps') return shownSteps(answer as string);
  return answer;
}
