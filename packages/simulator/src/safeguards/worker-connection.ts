/** The gRPC connection of a simulated worker. Its calls end when the worker's process is killed. */
import { EXACT_JSON, GatewayError, type JobGateway, type StatusName } from '@grevy/client';
import type { Json, Request, Response } from '../explorer/product.js';
import type { MessageReader } from '../explorer/product/open-call.js';
import type { SimulatedProcess } from '../simulated-process.js';
import type { LiveProduct } from './live-product.js';

/** The initial HTTP/2 flow-control window: this many bytes reach a client even if it does not read. */
const WINDOW_BYTES = 65_535;
const RETRY_MS = 100;

export function connectWorker(product: LiveProduct, process: SimulatedProcess): JobGateway {
  const unary = (operation: string) => async (body: object) => {
    for (;;) {
      const response = await product.send(requestOf(operation, body));
      if (response.status !== 'RESOURCE_EXHAUSTED') return throwIfFailed(operation, response);
      await process.sleep(RETRY_MS);
    }
  };
  async function* streaming<Message>(operation: string, body: object): AsyncGenerator<Message> {
    await process.sleep(0);
    const buffer = new StreamBuffer();
    const call = product.open(requestOf(operation, body), buffer);
    call.ended.then((response) => buffer.end(response), product.fail);
    process.onKill(() => {
      call.cancel();
      buffer.discard();
    });
    throwIfFailed(operation, yield* buffer.read() as AsyncGenerator<Message, Response>);
  }
  return {
    jsonMapper: EXACT_JSON,
    tracing: {},
    runtime: process,
    activateJobs: (request) => streaming('ActivateJobs', request),
    streamActivatedJobs: (request) => streaming('StreamActivatedJobs', request),
    completeJob: ({ variables = {}, ...request }) =>
      unary('CompleteJob')({ ...request, variables: JSON.stringify(variables) }),
    failJob: unary('FailJob'),
    throwError: unary('ThrowError'),
    updateJobTimeout: unary('UpdateJobTimeout'),
  };
}

function requestOf(operation: string, body: object): Request {
  return { api: 'grpc', operation, body: body as Json };
}

function throwIfFailed(operation: string, { isSuccess, status, body }: Response): void {
  if (!isSuccess) throw new GatewayError(operation, status as StatusName, JSON.stringify(body));
}

class StreamBuffer implements MessageReader {
  unreadBytes = 0;
  readonly #unread: { message: Json; bytes: number; settle: (hasArrived: boolean) => void }[] = [];
  #response: Response | undefined;
  #wake: () => void = () => undefined;

  receive(message: Json, bytes: number): Promise<boolean> {
    return new Promise((settle) => {
      this.#unread.push({ message, bytes, settle });
      this.#fillWindow();
      this.#wake();
    });
  }

  end(response: Response | undefined): void {
    this.#response = response;
    this.#wake();
  }

  discard(): void {
    for (const { settle } of this.#unread.splice(0)) settle(false);
  }

  async *read(): AsyncGenerator<unknown, Response> {
    for (;;) {
      const next = this.#unread.shift();
      this.#fillWindow();
      if (next !== undefined) yield next.message;
      else if (this.#response !== undefined) return this.#response;
      else await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  #fillWindow(): void {
    let totalBytes = 0;
    for (const { bytes, settle } of this.#unread) {
      if (totalBytes < WINDOW_BYTES) settle(true);
      totalBytes += bytes;
    }
    this.unreadBytes = Math.max(totalBytes - WINDOW_BYTES, 0);
  }
}
