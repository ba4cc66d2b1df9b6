/** Reads the actor that has sent a command or set a variable. */
import type { Actor } from '@grevy/api';
import { ACTOR_KINDS } from '../storage/states.js';

/** The columns that `actorOf` reads, for a row with the column `actor`. */
export const ACTOR_COLUMNS = 'actors.kind AS actorKind, actors.name AS actorName';
export const JOIN_ACTOR = 'LEFT JOIN actors ON actors.id = actor';

export interface ActorColumns {
  readonly actorKind: number | null;
  readonly actorName: string | null;
}

/** Returns the actor of a row, or null if it is unknown, for example because an older release did not record it. */
export function actorOf({ actorKind, actorName }: ActorColumns): Actor | null {
  const kind = ACTOR_KINDS[actorKind ?? -1];
  return kind === undefined ? null : { kind, name: actorName === '' ? null : actorName };
}
