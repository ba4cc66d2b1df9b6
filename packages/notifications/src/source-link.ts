/**
 * Forwards an exporter's calls to a task or alert source on the server's main thread. The exporter may run on a nested worker
 * thread that receives only plain data, so the two sides find each other by name.
 */
import { randomUUID } from 'node:crypto';
import { BroadcastChannel } from 'node:worker_threads';
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { SOURCE_TIMEOUT_MS } from './limits.js';

type Method = (query: never) => Promise<unknown>;
type Methods<Source> = Record<keyof Source, Method>;
interface Call {
  readonly method: string;
  readonly query: unknown;
}
type Request = Call & { readonly id: number; readonly replyTo: string };
type Response = { readonly id: number } & ({ readonly result: unknown } | { readonly failure: string });

/**
 * Serves a source to the exporters under a name.
 * @param source a promise, because exporters open before the server has started; their calls wait for it
 * @returns a function that stops serving
 */
export function serveSource<Source extends Methods<Source>>(
  name: string,
  source: Promise<Source>,
): () => void {
  const respond = async ({ id, replyTo, method, query }: Request): Promise<void> => {
    const served = await source;
    const response: Response = await served[method as keyof Source](query as never).then(
      (result) => ({ id, result }),
      (error: unknown) => ({ id, failure: messageOf(error) }),
    );
    post(replyTo, response);
  };
  const requests = new BroadcastChannel(name);
  requests.onmessage = (message) => void respond(dataOf<Request>(message));
  return () => requests.close();
}

/** Returns the methods of the source that is served under the name. The signal ends the link, and rejects the calls that wait. */
export function linkedSource<Source extends Methods<Source>>(
  name: string,
  runtime: Runtime,
  signal: AbortSignal,
): <Name extends keyof Source & string>(method: Name) => Source[Name] {
  const replyTo = `${name}/${randomUUID()}`;
  const waiting = new Map<number, (response: Response) => void>();
  const responses = new BroadcastChannel(replyTo);
  responses.onmessage = (message) => {
    const response = dataOf<Response>(message);
    waiting.get(response.id)?.(response);
  };
  signal.addEventListener('abort', () => {
    responses.close();
    for (const [id, settle] of waiting) settle({ id, failure: 'The exporter has stopped.' });
  });
  let lastId = 0;
  const send = (call: Call) =>
    new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const id = ++lastId;
      const settle = (response: Response): void => {
        waiting.delete(id);
        timer.cancel();
        if ('failure' in response) reject(new Error(response.failure));
        else resolve(response.result);
      };
      const timer = runtime.after(SOURCE_TIMEOUT_MS, () =>
        settle({ id, failure: `The server has not responded within ${SOURCE_TIMEOUT_MS} ms.` }),
      );
      waiting.set(id, settle);
      post(name, { ...call, id, replyTo });
    });
  return (method) => ((query: unknown) => send({ method, query })) as Method as Source[typeof method];
}

/** Posts one message and closes the channel, which would otherwise also receive the requests of all other exporters. */
function post(name: string, message: Request | Response): void {
  const channel = new BroadcastChannel(name);
  channel.postMessage(message);
  channel.close();
}

function dataOf<Data extends Request | Response>(message: unknown): Data {
  return (message as { readonly data: Data }).data;
}
