/** What an inbound connector is: a listener whose events start instances or become messages (spec 34 §4). */
import type { JsonObject, JsonValue } from '@grevy/client';
import type { Documents } from './gateway/documents.js';
import type { InputFields, InputValues } from './input.js';
import type { Log } from './log.js';
import type { Network } from './network/network.js';
import type { SecretMask } from './secrets/secret-mask.js';

/** The engine's acknowledgement of an event. */
export interface Correlation {
  /**
   * What became of the event. `duplicate` means that a message with its id already exists. `dropped` means that no activation
   * condition is met and the element has `consumeUnmatchedEvents`.
   */
  readonly outcome: 'created' | 'published' | 'correlated' | 'duplicate' | 'dropped';
  readonly tenantId: string;
  readonly processInstanceKey?: string;
  readonly messageKey?: string;
  /**
   * The final variables of the process instance, if the event started an instance and the connector waited for it to complete.
   */
  readonly variables?: JsonObject;
}

/** The code of the `ConnectorInputError` for an event that no activation condition accepts. */
export const ACTIVATION_CONDITION_NOT_MET = 'ACTIVATION_CONDITION_NOT_MET';

export interface InboundContext {
  readonly tenantId: string;
  readonly processDefinitionId: string;
  /**
   * The id of the listener's element. If several elements of the newest version share the listener, it is the first in
   * alphabetical order.
   */
  readonly elementId: string;
  /** The element's deduplication id. It is set only if its `deduplicationMode` is `MANUAL`. */
  readonly deduplicationId: string | undefined;
  /** Aborted when no deployed element needs the listener any more, or the connectors stop. */
  readonly signal: AbortSignal;
  /**
   * Network access that the address policy guards. No other way of connecting is guarded. Its calls end when `signal` is aborted.
   */
  readonly network: Network;
  readonly documents: Documents;
  /** Masks the secrets of the inputs. Add any credentials that you derive from them, such as a fetched token. */
  readonly mask: SecretMask;
  /** The listener's log. Its lines name the element, and secrets in them are masked. */
  readonly log: Log;
  /**
   * Delivers an event, and resolves when the engine has acknowledged it. Acknowledge the event to its source only then.
   * @throws ConnectorInputError if the event will never be accepted, because no activation condition is met or an expression
   * fails
   * @throws GatewayError if the engine rejects the event or cannot be reached
   */
  correlate(event: JsonValue): Promise<Correlation>;
  /** Reports why the listener is down while it retries by itself. Passing undefined reports that it is up again. */
  reportProblem(problem: string | undefined): void;
}

export interface InboundConnector<F extends InputFields = InputFields> {
  /** The value of the property `inbound.type` on this connector's elements. */
  readonly type: string;
  /**
   * The connector's inputs, each keyed by the first segment of a property's name. Values that begin with `=` are evaluated as
   * FEEL.
   */
  readonly inputs: F;
  /**
   * The paths of the inputs that are credentials, such as `authentication.password`; `*` matches any one path segment. Their
   * values are masked wherever they occur in a received event. Other secrets are masked there only in fields with names such as
   * `token` or `Authorization`.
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
