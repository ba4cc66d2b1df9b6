/** What an inbound connector is: a listener whose events start instances or become messages (spec 34 §4). */
import type { JsonObject, JsonValue } from '@grevy/client';
import type { Documents } from './gateway/documents.js';
import type { InputFields, InputValues } from './input.js';
import type { Log } from './log.js';
import type { Network } from './network/network.js';
import type { SecretMask } from './secrets/secret-mask.js';

/** What the engine has acknowledged of an event. */
export interface Correlation {
  /**
   * `duplicate`: a message with this id is already there. `dropped`: no activation condition holds, and the element has
   * `consumeUnmatchedEvents`.
   */
  readonly outcome: 'created' | 'published' | 'correlated' | 'duplicate' | 'dropped';
  readonly tenantId: string;
  readonly processInstanceKey?: string;
  readonly messageKey?: string;
  /** The result of an instance that was awaited. */
  readonly variables?: JsonObject;
}

/** The code of the `ConnectorInputError` for an event that no activation condition accepts. */
export const ACTIVATION_CONDITION_NOT_MET = 'ACTIVATION_CONDITION_NOT_MET';

export interface InboundContext {
  readonly tenantId: string;
  readonly processDefinitionId: string;
  /** The first in alphabetical order, if several elements of the newest version share the listener. */
  readonly elementId: string;
  /** Only if the element's `deduplicationMode` is `MANUAL`. */
  readonly deduplicationId: string | undefined;
  /** Aborted when no deployed element needs the listener any more, or the connectors stop. */
  readonly signal: AbortSignal;
  /** The only way out that the address policy guards. It ends its calls when `signal` is aborted. */
  readonly network: Network;
  readonly documents: Documents;
  /** Knows the secrets of the inputs. Add the credentials that you derive from them, such as a fetched token. */
  readonly mask: SecretMask;
  /** Its lines are masked, and name the element. */
  readonly log: Log;
  /**
   * Resolves when the engine has acknowledged the event. Acknowledge it to its source only then.
   * @throws ConnectorInputError if this event will never be taken: no activation condition holds, or an expression fails
   * @throws GatewayError if the engine rejects it or cannot be reached
   */
  correlate(event: JsonValue): Promise<Correlation>;
  /** Says why the listener is down while it keeps trying by itself; without a problem, that it is up again. */
  reportProblem(problem: string | undefined): void;
}

export interface InboundConnector<F extends InputFields = InputFields> {
  /** The property `inbound.type` of its elements. */
  readonly type: string;
  /** By the first part of the names of the element's properties. Those that begin with `=` are evaluated as FEEL. */
  readonly inputs: F;
  /**
   * The inputs that are sent as credentials, such as `authentication.password`; `*` stands for any one name. They are masked
   * in events. Other secrets are masked there only if a name such as `token` or `Authorization` shows what they are.
   */
  readonly credentials?: readonly string[];
  /**
   * Listens until `context.signal` is aborted, and resolves when it has closed what it opened. If it throws, the listener
   * is down with that message, and is started again after a growing pause.
   */
  listen(inputs: InputValues<F>, context: InboundContext): Promise<void>;
}

/** Infers the types of the inputs for `listen`. */
export function defineInboundConnector<F extends InputFields>(
  connector: InboundConnector<F>,
): InboundConnector<F> {
  return connector;
}
