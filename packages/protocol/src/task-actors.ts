/** The headers of a task listener's job that name the people involved (spec 31 §11). */

/** Usernames that the server has authenticated. A field is absent if the caller was a program, or if nobody was signed in. */
export interface TaskActors {
  /** The user who requested the assignment, update or completion for which the listener runs. */
  readonly actor?: string;
  /** The user who started the process instance or, for a called process, its root instance. */
  readonly startedBy?: string;
}

export const ACTOR_HEADERS = {
  actor: 'io.grevy:actor',
  startedBy: 'io.grevy:startedBy',
} as const satisfies Readonly<Record<keyof TaskActors, string>>;

/** Reads the actors from a job's headers, which are given as a JSON object of strings. */
export function actorsOfHeaders(headers: string): TaskActors {
  const all = JSON.parse(headers) as Readonly<Record<string, string | undefined>>;
  const { [ACTOR_HEADERS.actor]: actor, [ACTOR_HEADERS.startedBy]: startedBy } = all;
  return { ...(actor !== undefined && { actor }), ...(startedBy !== undefined && { startedBy }) };
}
