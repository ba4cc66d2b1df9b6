/**
 * Sends calls to a gateway in the same process, without sockets or protobuf, but with the same responses and errors as gRPC.
 *
 * Invariant: neither side sees an object that the other may change.
 */
import type { CallFailure, GatewayCalls, RestCallName, Runtime } from '@grevy/protocol';
import type { ServerStreamingCalls, UnaryCalls } from '@grevy/protocol/gateway-messages/client';
import { acceptsIdempotencyKeys, markAcceptsIdempotencyKeys } from '@grevy/protocol/idempotency-header';
import { warningsOfAnswer } from '@grevy/protocol/model-warnings';
import { answerForm } from '../answer-form.js';
import { callTypes } from '../contract.js';
import { GatewayError, statusName } from '../gateway-error.js';
import { PLATFORM_RUNTIME } from '../platform-runtime.js';
import { wireMessage, withDefaults } from '../request-form.js';
import type { Attempt, Transport } from '../transport.js';
import { LocalAnswers } from './local-answers.js';
import { LocalAttempt } from './local-attempt.js';

/** A server that offers its gateway to clients in the same process, such as one of `@grevy/server`. */
export interface InProcessServer {
  readonly calls: GatewayCalls;
}

/**
 * Returns a transport to a server in the same process.
 * @param runtime the clock for the calls' deadlines, which simulations replace
 * @example
 * const server = await startServer({ dataDirectory: './data' });
 * const client = new GrevyClient({ transport: inProcess(server) });
 */
export function inProcess({ calls }: InProcessServer, runtime: Runtime = PLATFORM_RUNTIME): Transport {
  return new InProcessTransport(calls, runtime);
}

class InProcessTransport implements Transport {
  constructor(
    private readonly gateway: GatewayCalls,
    private readonly runtime: Runtime,
  ) {}

  unary<N extends keyof UnaryCalls>(
    name: N,
    request: UnaryCalls[N]['request'],
  ): (attempt: Attempt) => Promise<UnaryCalls[N]['response']> {
    const types = callTypes(name);
    const message = withDefaults(types.request, wireMessage(types.request, request, name));
    const responseOf = (answer: object): UnaryCalls[N]['response'] => {
      const response = Object.assign(answerForm(types.response, answer), warningsOfAnswer(answer));
      return name === 'Topology' && acceptsIdempotencyKeys(answer)
        ? markAcceptsIdempotencyKeys(response)
        : response;
    };
    return (attempt) => this.#call(name, message, attempt, responseOf);
  }

  readonly restCall = (name: RestCallName, request: object, attempt: Attempt): Promise<object> =>
    this.#call(name, request, attempt, (answer) =>
      Buffer.isBuffer(answer) ? Buffer.from(answer) : (JSON.parse(JSON.stringify(answer)) as object),
    );

  stream<N extends keyof ServerStreamingCalls>(
    name: N,
    request: ServerStreamingCalls[N]['request'],
  ): (attempt: Attempt) => AsyncGenerator<ServerStreamingCalls[N]['response'], void, undefined> {
    const { gateway, runtime } = this;
    const types = callTypes(name);
    const message = withDefaults(types.request, wireMessage(types.request, request, name));
    return async function* (attempt) {
      const answers = new LocalAnswers(name, attempt, runtime, (failure) => gatewayError(name, failure));
      try {
        if (answers.begin()) gateway.stream(name, message, answers);
        for await (const answer of answers.read()) {
          yield answerForm(types.response, answer) as ServerStreamingCalls[N]['response'];
        }
      } finally {
        answers.leave();
      }
    };
  }

  /** Does nothing, because this transport holds no resources between calls. */
  close(): void {
    return;
  }

  #call<Response>(
    name: string,
    request: object,
    attempt: Attempt,
    responseOf: (answer: object) => Response,
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      const call = new LocalAttempt(name, attempt, this.runtime, reject);
      if (!call.begin()) return;
      this.gateway.unary(name, request, call).then(
        (answer) => {
          call.end();
          resolve(responseOf(answer));
        },
        (failure: unknown) => {
          call.end();
          reject(gatewayError(name, failure as CallFailure));
        },
      );
    });
  }
}

function gatewayError(name: string, failure: CallFailure): GatewayError {
  const details = failure.details.map(({ code, message }) => ({ code: statusName(code), message }));
  return new GatewayError(name, statusName(failure.code), failure.message, details, false, {
    cause: failure,
  });
}
