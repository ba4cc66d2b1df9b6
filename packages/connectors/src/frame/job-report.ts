/**
 * Builds the report of a job for the engine: the outcome of its call, after the error expression has been applied (spec 34 §2.2,
 * §2.3).
 */
import { type AdHocResult, EXACT_JSON, type JsonObject, type JsonValue } from '@grevy/client';
import { errorMessageOf, messageWithCauses } from '@grevy/protocol/error-text';
import { messageOf } from '@grevy/protocol/message-of';
import { Completion } from '../connector.js';
import { ConnectorError, ConnectorInputError } from '../errors.js';
import { markUntrusted } from '../gateway/untrusted-documents.js';
import { input } from '../input.js';
import { isJsonObject, jsonText, parseJson } from '../json.js';
import { MAX_ERROR_MESSAGE_CHARACTERS, MAX_RESULT_BYTES } from '../limits.js';
import { FailedCall } from '../network/failed-call.js';
import type { UsedSecrets } from '../secrets/used-secrets.js';
import { durationMs, evaluateExpression, type ExpressionRuntime } from './expressions.js';
import { namesOf, outputOf, settingOf, type Settings } from './output.js';

export type JobReport =
  | { readonly kind: 'completed'; readonly variables: JsonObject; readonly adHoc?: AdHocResult }
  | {
      readonly kind: 'failed';
      readonly errorMessage: string;
      /** The job's remaining retries. With 0, the job gets an incident. */
      readonly retries: number;
      readonly retryBackoffMs: number;
      readonly variables: JsonObject;
    }
  | {
      readonly kind: 'bpmnError';
      readonly errorCode: string;
      readonly errorMessage: string;
      readonly variables: JsonObject;
    };

/** The values of `error.type`. They are the names of Camunda's Java classes, because models compare with those. */
const FAILED_CALL = 'io.camunda.connector.api.error.ConnectorException';
const BAD_INPUT = 'io.camunda.connector.api.error.ConnectorInputException';

const variables = input.optional(input.context, {});
const errorMessage = input.optional(input.text, '');
const readDecision = input.variants('errorType', {
  bpmnError: { errorCode: input.optional(input.text), errorMessage, variables },
  jobError: {
    errorMessage,
    variables,
    retries: input.optional(input.number, 0),
    retryBackoff: input.optional(input.text, 'PT0S'),
  },
  ignoreError: { variables },
});

/**
 * Builds the report of a job. Results and errors are masked before an expression sees them, so no expression can leak a
 * credential in another form.
 */
export class JobReporter {
  constructor(
    private readonly headers: Settings,
    private readonly retries: number,
    private readonly retryBackoffMs: number,
    private readonly secrets: Pick<UsedSecrets, 'mask' | 'resultMask' | 'incidentMask'>,
    private readonly runtime?: ExpressionRuntime,
  ) {}

  /**
   * Builds the report for the value that a connector has returned.
   * @param isBuiltIn whether the connector is built in. Its result then comes from an outside system, and is marked as untrusted.
   * A custom connector's result is trusted, so it may refer to external documents.
   */
  ofSuccess(outcome: unknown, isBuiltIn: boolean): JobReport {
    const parts = outcome instanceof Completion ? outcome.parts : { response: outcome ?? null };
    let response: JsonValue | undefined;
    let output: JsonObject | undefined;
    let completed: JobReport;
    try {
      // Check that a custom connector's result is JSON. Unlike `jsonText`, this call rejects a promise or a Map.
      if (!isBuiltIn) EXACT_JSON.stringify(parts);
      response = parts.response === undefined ? undefined : this.#masked(parts.response);
      // The result of a built-in connector is marked as untrusted. An AI agent's `Completion` is the exception, because it also
      // contains trusted documents from the BPMN model. The agent itself marks the parts that come from the language model.
      if (response !== undefined && isBuiltIn && !(outcome instanceof Completion))
        response = markUntrusted(response);
      output = response === undefined ? undefined : outputOf(this.headers, response, this.runtime);
      completed = {
        kind: 'completed',
        variables: { ...variables(this.#masked(parts.variables), 'variables'), ...output },
        ...(parts.adHoc && { adHoc: this.#maskedActivations(parts.adHoc) }),
      };
    } catch (error) {
      // The connector's call has succeeded, but its result is unusable. The job is not retried, because a retry would repeat the
      // call and get an equally unusable result.
      return this.ofFailure(
        error instanceof ConnectorError
          ? error
          : new ConnectorInputError(`The result is not usable: ${messageOf(error)}`),
      );
    }
    const report =
      (response === undefined ? undefined : this.#decide(namesOf(output ?? response))) ?? completed;
    return report === completed && sizeOf(report) > MAX_RESULT_BYTES
      ? this.ofFailure(tooLarge(report))
      : bounded(report);
  }

  /**
   * Builds the report for an error that a connector has thrown.
   * @param showsCauses whether to add the error's causes to the incident's message. They are never added to `error.message`,
   * which error expressions compare.
   */
  ofFailure(thrown: unknown, showsCauses = false): JobReport {
    const failure = thrown instanceof ConnectorError ? thrown : new ConnectorError(errorMessageOf(thrown));
    const error = this.#errorOf(failure);
    const retries = Math.max(0, failure.retries ?? this.retries - 1);
    return bounded(
      this.#decide({ error }) ??
        failed(
          error,
          retries,
          Math.max(failure.retryBackoffMs ?? this.retryBackoffMs, failure.retryAfterMs ?? 0),
          this.#incidentMessage(thrown, showsCauses) ?? error.message,
        ),
    );
  }

  /** Returns the report for a mistake in the model. The error expression is not evaluated for it. */
  ofInvalidModel(thrown: unknown): JobReport {
    return failed(this.#errorOf(new ConnectorInputError(messageOf(thrown))), 0, 0);
  }

  /** Returns the incident's detailed message, or undefined if it would say no more than `error.message`. */
  #incidentMessage(thrown: unknown, showsCauses: boolean): string | undefined {
    if (thrown instanceof FailedCall)
      return thrown.incidentMessage(this.secrets.incidentMask()).slice(0, MAX_ERROR_MESSAGE_CHARACTERS);
    return showsCauses ? this.#maskedMessage(messageWithCauses(thrown)) : undefined;
  }

  #masked(value: unknown): JsonValue {
    return this.secrets.resultMask.value(parseJson(jsonText(value)));
  }

  #maskedActivations({ activateElements, ...flags }: AdHocResult): AdHocResult {
    const masked = activateElements?.map(({ elementId, variables: local }) => ({
      elementId,
      variables: variables(this.#masked(typeof local === 'string' ? parseJson(local) : local), 'variables'),
    }));
    return { ...flags, ...(masked && { activateElements: masked }) };
  }

  #errorOf(failure: ConnectorError): ErrorVariable {
    return {
      type: failure instanceof ConnectorInputError ? BAD_INPUT : FAILED_CALL,
      message: this.#maskedMessage(failure.message),
      ...(failure.code !== undefined && { code: this.secrets.mask.text(failure.code) }),
      ...(failure.variables !== undefined && { variables: this.#maskedDetails(failure.variables) }),
    };
  }

  #maskedMessage(message: string): string {
    return this.secrets.mask.text(message).slice(0, MAX_ERROR_MESSAGE_CHARACTERS);
  }

  #maskedDetails(details: JsonObject): JsonValue {
    try {
      return markUntrusted(this.secrets.mask.value(parseJson(jsonText(details))));
    } catch {
      // Circular or too deeply nested details are dropped, so that the failure itself is still reported.
      return null;
    }
  }

  /** Evaluates the error expression. Returns undefined if there is none, or if it does not change the job's outcome. */
  #decide(names: JsonObject): JobReport | undefined {
    const expression = settingOf(this.headers, 'errorExpression');
    if (expression === undefined) return undefined;
    try {
      return decisionOf(
        evaluateExpression(
          'errorExpression',
          expression,
          { ...names, job: { retries: this.retries } },
          this.runtime,
        ),
        this.secrets.mask,
      );
    } catch (error) {
      return this.ofInvalidModel(error);
    }
  }
}

interface ErrorVariable extends JsonObject {
  readonly message: string;
}

function failed(
  error: ErrorVariable,
  retries: number,
  retryBackoffMs: number,
  message = error.message,
): JobReport {
  const report = {
    kind: 'failed',
    errorMessage: message,
    retries,
    retryBackoffMs,
    variables: { error },
  } as const;
  // If the failure report is too large, for example because of a long error page, the error's details are dropped. Otherwise the
  // job would fail for good, even though it has retries left.
  return sizeOf(report) <= MAX_RESULT_BYTES
    ? report
    : { ...report, variables: { error: { ...error, variables: null } } };
}

function decisionOf(result: JsonValue, mask: UsedSecrets['mask']): JobReport | undefined {
  if (result === null || (isJsonObject(result) && Object.keys(result).length === 0)) return undefined;
  if (!isJsonObject(result) || result.errorType === undefined) {
    throw new ConnectorInputError(
      'Expected the errorExpression to give bpmnError(…), jobError(…), ignoreError(…) or null.',
    );
  }
  const decision = readDecision(result, 'errorExpression');
  if (decision.errorType === 'ignoreError') return { kind: 'completed', variables: decision.variables };
  // The message may quote the response. Only credentials were masked in the response, so the other secrets are masked here.
  const message = mask.text(decision.errorMessage).slice(0, MAX_ERROR_MESSAGE_CHARACTERS);
  if (decision.errorType === 'bpmnError') {
    const { errorCode } = decision;
    if (errorCode === undefined) return undefined;
    return { kind: 'bpmnError', errorCode, errorMessage: message, variables: decision.variables };
  }
  return {
    kind: 'failed',
    errorMessage: message,
    retries: Math.max(0, Math.trunc(decision.retries)),
    retryBackoffMs: durationMs('the backoff of jobError', decision.retryBackoff),
    variables: { ...decision.variables, error: message },
  };
}

function sizeOf(report: JobReport): number {
  const adHoc = report.kind === 'completed' && report.adHoc !== undefined ? jsonText(report.adHoc) : '';
  return Buffer.byteLength(jsonText(report.variables)) + Buffer.byteLength(adHoc);
}

function tooLarge(report: JobReport): ConnectorInputError {
  return new ConnectorInputError(
    `The result has ${sizeOf(report)} bytes, but at most ${MAX_RESULT_BYTES} fit into variables (MAX_RESULT_BYTES). ` +
      'The call was made, and is not repeated. Select less with the result expression, or store the response as a document.',
    { code: 'RESULT_TOO_LARGE' },
  );
}

/**
 * Enforces the size limit of a report. The engine would reject a larger one, and the job would then time out and repeat its call.
 */
function bounded(report: JobReport): JobReport {
  if (sizeOf(report) <= MAX_RESULT_BYTES) return report;
  return failed({ type: BAD_INPUT, message: tooLarge(report).message }, 0, 0);
}
