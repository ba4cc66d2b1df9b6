/** The people whom the job of a task listener names in its headers (spec 31 §11). */

/** Usernames that the server has verified. Each is absent for a program, and if nobody has signed in. */
export interface TaskActors {
  /** Who asks for the assignment, update or completion that the listener is called for. */
  readonly actor?: string;
  /** Who has started the process instance, or the root instance that has called it. */
  readonly startedBy?: string;
}

export const ACTOR_HEADERS = {
  actor: 'io.grevy:actor',
  startedBy: 'io.grevy:startedBy',
} as const satisfies Readonly<Record<keyof TaskActors, string>>;

/** @param headers a JSON object of strings */
export function actorsOfHeaders(headers: string): TaskActors {
  const all = JSON.parse(headers) as Readonly<Record<string, string | undefined>>;
  const { [ACTOR_HEADERS.actor]: actor, [ACTOR_HEADERS.startedBy]: startedBy } = all;
  return { ...(actor !== undefined && { actor }), ...(startedBy !== undefined && { startedBy }) };
}
