/** What an outbound connector is: a function from the inputs of an element to a response (spec 34 §2). */
import type { ActivatedJob, AdHocResult, JsonObject } from '@grevy/client';
import { recognizeAcrossCopies } from '@grevy/protocol/across-copies';
import type { DeployedElement } from './gateway/deployed-model.js';
import type { Documents } from './gateway/documents.js';
import type { InputFields, InputValues } from './input.js';
import type { Log } from './log.js';
import type { Network } from './network/network.js';
import type { SecretMask } from './secrets/secret-mask.js';

export interface ConnectorContext {
  /** The job. Its `elementInstanceKey` is the same in every attempt, so it can serve as an idempotency key. */
  readonly job: Omit<ActivatedJob, 'variables' | 'customHeaders'>;
  /** The task headers. */
  readonly headers: Readonly<Record<string, string>>;
  readonly element: DeployedElement;
  /** Aborted when the job has taken too long, was cancelled, or the connectors stop. */
  readonly signal: AbortSignal;
  /**
   * Network access that the address policy guards. No other way of connecting is guarded. Its calls end when `signal` is aborted.
   */
  readonly network: Network;
  readonly documents: Documents;
  /** Masks the secrets of the inputs. Add any credentials that you derive from them, such as a fetched token. */
  readonly mask: SecretMask;
  /** The connector's log. Secrets in its lines are masked. */
  readonly log: Log;
}

export interface Connector<F extends InputFields = InputFields> {
  /** The job type. */
  readonly type: string;
  /** The connector's inputs, each keyed by the first segment of an input mapping's target. */
  readonly inputs: F;
  /**
   * The inputs that are sent as credentials, such as `authentication.password`. `*` matches any one name. These inputs are masked
   * in results. Other secrets are masked in results only under a name such as `token` or `Authorization`.
   */
  readonly credentials?: readonly string[];
  /** Inputs that are read from the job's variables also if the element does not map them. */
  readonly unmappedInputs?: readonly string[];
  /** Inputs in which secrets are not replaced, such as `graphql.query`. */
  readonly inputsWithoutSecrets?: readonly string[];
  /** How long one job may take; 15 minutes by default. */
  readonly timeoutMs?: number;
  /**
   * Makes the connector's call.
   * @returns the response for `resultVariable` and `resultExpression`: a JSON value, or a `Completion`
   * @throws ConnectorError or ConnectorInputError; any other error counts as a `ConnectorError`
   */
  execute(inputs: InputValues<F>, context: ConnectorContext): Promise<unknown>;
}

/** Returns the connector unchanged. It exists so that TypeScript infers the types of the inputs for `execute`. */
export function defineConnector<F extends InputFields>(connector: Connector<F>): Connector<F> {
  return connector;
}

export interface CompletionParts {
  /** The connector's response. If it is absent, neither the result expression nor the error expression is evaluated. */
  readonly response?: unknown;
  /** Variables to set in addition to the output of the result expression. That output wins for equal names. */
  readonly variables?: JsonObject;
  /** The result for the job of an ad-hoc sub-process, such as the elements to activate. */
  readonly adHoc?: AdHocResult;
}

/** A connector's outcome that can carry variables or an ad-hoc result besides a response. */
export class Completion {
  static {
    recognizeAcrossCopies(this, 'ConnectorCompletion');
  }

  constructor(readonly parts: CompletionParts) {}
}
