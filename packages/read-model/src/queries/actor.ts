/** Who has done something. */
import { ACTOR_KINDS, type ActorKind } from '../storage/states.js';
import type { SqlRow } from '../storage/sqlite.js';

export interface Actor {
  /** `PROCESS`: the process itself, for example with a mapping. */
  readonly kind: ActorKind;
  /** Of the user, client, worker, message or signal; null if it has none, as clients that do not sign in. */
  readonly name: string | null;
}

/** The columns that `actorOf` reads, for a row with the column `actor`. */
export const ACTOR_COLUMNS = 'actors.kind AS actorKind, actors.name AS actorName';
export const JOIN_ACTOR = 'LEFT JOIN actors ON actors.id = actor';

/** Null if nobody knows: older versions did not note it. */
export function actorOf({ actorKind, actorName }: SqlRow): Actor | null {
  const kind = ACTOR_KINDS[Number(actorKind ?? -1)];
  return kind === undefined ? null : { kind, name: actorName === '' ? null : String(actorName) };
}
