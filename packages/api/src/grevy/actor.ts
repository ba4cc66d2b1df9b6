/** The actor who caused a change, such as a user, a client or a worker. */
import { object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

export type ActorKind = 'PROCESS' | 'USER' | 'CLIENT' | 'WORKER' | 'MESSAGE' | 'SIGNAL';

export const actor = object({
  /** `PROCESS` means that the process itself made the change, for example with a variable mapping. */
  kind: typedAs<ActorKind>(text),
  /** The name of the user, client, worker, message or signal. It is null if there is none, as for an unauthenticated client. */
  name: nullable(text),
});

export type Actor = Result<typeof actor>;
