/** The context that a handler gets with its job. It has the parsed variables and the methods that end the job. */
import { errorText } from '@grevy/protocol/error-text';
import type { JobOutcome } from '../instrumentation.js';
import { parsedObject, type JsonMapper, type JsonObject, type Variables } from '../json-mapper.js';
import type { CallOptions } from '../gateway-channel.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_ERROR_MESSAGE_LENGTH } from '../limits.js';
import type { RetryPolicy } from '../retry-policy.js';
import type { JobTypes } from '../typed/model-types.js';
import type { IfContract } from '../typed/names.js';
import type { VariableArguments } from '../typed/variables.js';
import type { JobGateway, JobResultInput } from './job-gateway.js';
import { referenceTo } from './job-reference.js';
import type { LazyAbort } from './lazy-abort.js';
import { isRejectedReport } from './rejected-report.js';
import { InvalidVariables, validated, type StandardSchema } from './standard-schema.js';

export interface JobFailure<T extends string = string> {
  readonly errorMessage: string;
  /** The remaining retries. The default is the job's retries minus one. */
  readonly retries?: number;
  /** Pause before the job can be activated again, in ms. */
  readonly retryBackOffMs?: number;
  readonly variables?: JobTypes<T>['otherVariables'];
}

export interface JobError<T extends string = string> {
  /** The code that an error event of the process catches. */
  readonly errorCode: JobTypes<T>['errorCode'];
  readonly errorMessage?: string;
  readonly variables?: JobTypes<T>['otherVariables'];
}

/** What the worker of an ad-hoc sub-process decides. It either activates elements or fulfills the completion condition. */
export interface AdHocResult<T extends string = string> {
  /** The elements to activate. Each element's variables are local to its activation. */
  readonly activateElements?: readonly {
    readonly elementId: JobTypes<T>['activatedId'];
    readonly variables?: JobTypes<T>['otherVariables'];
  }[];
  readonly isCompletionConditionFulfilled?: boolean;
  /** Whether to terminate the sub-process's active elements first. */
  readonly isCancelRemainingInstances?: boolean;
}

/** What the worker of a task listener decides. It either denies the change of the task or corrects it. */
export interface TaskListenerResult {
  /** Whether to deny the change. Only `assigning`, `updating` and `completing` listeners can do so. */
  readonly denied?: boolean;
  /** The reason for the denial, which is returned to the caller who requested the change. */
  readonly deniedReason?: string;
  /** The task attributes to correct. An omitted attribute keeps its value, and an empty string or list clears it. */
  readonly corrections?: {
    readonly assignee?: string;
    readonly dueDate?: string;
    readonly followUpDate?: string;
    readonly candidateUsers?: readonly string[];
    readonly candidateGroups?: readonly string[];
    readonly priority?: number;
  };
}

/** What the worker of any job may add to its completion. */
export interface BusinessIdResult {
  /** The business id to assign to the job's process instance. If the assignment fails, the job is not completed. */
  readonly businessId?: string;
}

/**
 * A handler's access to its job. A second report of the job's outcome throws an Error, unless the first was rejected as invalid.
 */
export class JobContext<
  T extends string = string,
  Input = JobTypes<T>['input'],
  Output = JobTypes<T>['output'],
> {
  #outcome: Exclude<JobOutcome, 'unreported'> | undefined;
  #variables: JsonObject | undefined;

  constructor(
    private readonly job: ActivatedJob,
    private readonly gateway: JobGateway,
    private readonly mapper: JsonMapper,
    private readonly reportRetry: RetryPolicy,
    private readonly useless: LazyAbort,
    /** Called when a report is rejected as invalid, with the failure to report instead. */
    private readonly onRejected?: (failure: JobFailure) => Promise<void>,
    private readonly validation?: {
      /** The variables as the worker's `input` schema has returned them. */
      readonly input?: Input;
      readonly outputSchema: StandardSchema | undefined;
    },
  ) {
    // The methods are bound because handlers may destructure their context.
    this.variablesAs = this.variablesAs.bind(this);
    this.complete = this.complete.bind(this);
    this.fail = this.fail.bind(this);
    this.throwError = this.throwError.bind(this);
  }

  /**
   * Aborted when the handler's result is no longer needed, because the lease is lost or the closing worker has reached its
   * deadline.
   */
  get signal(): AbortSignal {
    return this.useless.signal;
  }

  /**
   * The variables of the job. Integers beyond 2^53 are bigints, unless the client has another JSON mapper.
   * @throws SyntaxError if they cannot be read
   */
  get variables(): Input {
    return this.validation?.input ?? (this.#jobVariables as Input);
  }

  get #jobVariables(): JsonObject {
    return (this.#variables ??= parsedObject(this.job.variables, this.mapper));
  }

  /**
   * Returns the job's variables as parsed by a schema.
   * @param schema validates and converts, such as `OrderSchema.parse` of a validation library. An error from it fails the job.
   */
  variablesAs<Parsed>(schema: (variables: JsonObject) => Parsed): Parsed {
    return schema(this.#jobVariables);
  }

  /** The headers that the model gives the task. */
  get customHeaders(): JobTypes<T>['headers'] {
    const entries = Object.entries(parsedObject(this.job.customHeaders, this.mapper));
    return Object.fromEntries(entries.map(([name, value]) => [name, String(value)]));
  }

  /** The outcome that has been reported through this context so far. */
  get outcome(): JobOutcome {
    return this.#outcome ?? 'unreported';
  }

  /**
   * Completes the job.
   * @param result a business id, or the decision of an ad-hoc sub-process or of a task listener
   * @throws GatewayError if the gateway does not accept the completion
   */
  async complete(
    ...[variables, result]: VariableArguments<
      Output,
      [result?: (AdHocResult<T> & TaskListenerResult & BusinessIdResult) | undefined]
    >
  ): Promise<void> {
    const { businessId, ...decision } = result ?? {};
    const send = (output: unknown): Promise<unknown> =>
      this.gateway.completeJob(
        {
          ...referenceTo(this.job),
          ...(output === undefined ? {} : { variables: output as Variables }),
          ...(result === undefined ? {} : { result: resultOf(this.job, decision) }),
          ...(businessId === undefined ? {} : { businessId }),
        },
        this.#reportOptions,
      );
    await this.#report('completed', () => {
      const schema = this.validation?.outputSchema;
      if (schema === undefined) return send(variables);
      const given = typeof variables === 'string' ? parsedObject(variables, this.mapper) : (variables ?? {});
      return validated(schema, given, 'output').then(send);
    });
  }

  /**
   * Fails the job.
   * @throws GatewayError if the gateway does not accept the failure
   */
  async fail({ errorMessage, retries, retryBackOffMs, variables }: JobFailure<T>): Promise<void> {
    await this.#report(
      'failed',
      () =>
        this.gateway.failJob(
          {
            ...referenceTo(this.job),
            errorMessage: shortened(errorMessage),
            retries: retries ?? this.job.retries - 1,
            ...(retryBackOffMs === undefined ? {} : { retryBackOff: retryBackOffMs }),
            ...(variables === undefined ? {} : { variables }),
          },
          this.#reportOptions,
        ),
      // If the gateway rejects this job failure as invalid, the worker fails the job again with its own message. These options
      // carry over to that second failure: zero retries, if the handler asked for that, and the handler's backoff.
      {
        ...(retries === 0 && { retries }),
        ...(retryBackOffMs !== undefined && Number.isSafeInteger(retryBackOffMs) && { retryBackOffMs }),
      },
    );
  }

  /**
   * Throws a BPMN error, which the process may catch.
   * @throws GatewayError if the gateway does not accept it
   */
  async throwError({
    errorCode,
    errorMessage = '',
    variables,
  }: IfContract<JobTypes<T>['error'], JobError<T>>): Promise<void> {
    await this.#report('errorThrown', () =>
      this.gateway.throwError(
        {
          ...referenceTo(this.job),
          errorCode,
          errorMessage,
          ...(variables === undefined ? {} : { variables }),
        },
        this.#reportOptions,
      ),
    );
  }

  get #reportOptions(): CallOptions {
    return { retry: this.reportRetry, signal: this.signal };
  }

  async #report(
    outcome: 'completed' | 'failed' | 'errorThrown',
    send: () => Promise<unknown>,
    ifRejected?: Pick<JobFailure, 'retries' | 'retryBackOffMs'>,
  ): Promise<void> {
    if (this.#outcome !== undefined) {
      throw new Error(`Job ${this.job.key} cannot be ${outcome}: it is ${this.#outcome} already`);
    }
    this.#outcome = 'lost';
    try {
      await send();
    } catch (error) {
      if (this.useless.aborted || !isRejectedReport(error, this.job)) throw error;
      this.#outcome = undefined;
      await this.onRejected?.(
        error instanceof InvalidVariables
          ? failureOf(error)
          : {
              ...ifRejected,
              errorMessage: `The result of the job handler was rejected: ${error instanceof Error ? messageOf(error) : errorText(error)}`,
            },
      );
      throw error;
    }
    this.#outcome = outcome;
  }
}

/** Converts an error from a handler or a schema into a job failure. */
export function failureOf(error: unknown): JobFailure {
  return error instanceof InvalidVariables
    ? { errorMessage: error.message, retries: 0 }
    : { errorMessage: errorText(error) };
}

/** Truncates an error message. An untyped caller may omit the message or pass the error object itself. */
function shortened(errorMessage: unknown = ''): string {
  return errorText(errorMessage).slice(0, MAX_ERROR_MESSAGE_LENGTH);
}

function resultOf(
  { userTask }: ActivatedJob,
  { corrections, ...result }: AdHocResult & TaskListenerResult,
): JobResultInput {
  if (!userTask) return { type: 'adHocSubProcess', ...result };
  const { candidateUsers, candidateGroups, ...others } = corrections ?? {};
  return {
    type: 'userTask',
    ...result,
    corrections: {
      ...others,
      ...(candidateUsers && { candidateUsers: { values: candidateUsers } }),
      ...(candidateGroups && { candidateGroups: { values: candidateGroups } }),
    },
  };
}
