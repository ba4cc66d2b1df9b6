/**
 * Carries the calls of a `TaskSource` from exporters to the server's main thread. An exporter may run on a thread that the
 * thread of its partition has started, and gets only plain data from there, so the two sides find each other by a name.
 */
import { randomUUID } from 'node:crypto';
import { BroadcastChannel } from 'node:worker_threads';
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { TASK_SOURCE_TIMEOUT_MS } from '../limits.js';
import type { TaskSource } from './task-source.js';

type Method = keyof TaskSource;
type Call = { [M in Method]: { readonly method: M; readonly query: Parameters<TaskSource[M]>[0] } }[Method];
type Request = Call & { readonly id: number; readonly replyTo: string };
type Response = { readonly id: number } & ({ readonly result: unknown } | { readonly failure: string });

/**
 * @param source is a promise, because exporters open before the server has started; their calls wait for it
 * @returns a function that stops serving
 */
export function serveTaskSource(name: string, source: Promise<TaskSource>): () => void {
  const respond = async ({ id, replyTo, ...call }: Request): Promise<void> => {
    const response: Response = await execute(await source, call).then(
      (result) => ({ id, result }),
      (error: unknown) => ({ id, failure: messageOf(error) }),
    );
    post(replyTo, response);
  };
  const requests = new BroadcastChannel(name);
  requests.onmessage = (message) => void respond(dataOf<Request>(message));
  return () => requests.close();
}

function execute(source: TaskSource, call: Call): Promise<unknown> {
  switch (call.method) {
    case 'readPartition':
      return source.readPartition(call.query);
    case 'dueTasks':
      return source.dueTasks(call.query);
    case 'taskDetails':
      return source.taskDetails(call.query);
  }
}

/** The source that is served under the name. The signal ends the link, and rejects the calls that wait. */
export function linkedTaskSource(name: string, runtime: Runtime, signal: AbortSignal): TaskSource {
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
  const send = <Result>(call: Call) =>
    new Promise<Result>((resolve, reject) => {
      signal.throwIfAborted();
      const id = ++lastId;
      const settle = (response: Response): void => {
        waiting.delete(id);
        timer.cancel();
        if ('failure' in response) reject(new Error(response.failure));
        else resolve(response.result as Result);
      };
      const timer = runtime.after(TASK_SOURCE_TIMEOUT_MS, () =>
        settle({ id, failure: `The user tasks could not be read within ${TASK_SOURCE_TIMEOUT_MS} ms.` }),
      );
      waiting.set(id, settle);
      post(name, { ...call, id, replyTo });
    });
  return {
    readPartition: (query) => send({ method: 'readPartition', query }),
    dueTasks: (query) => send({ method: 'dueTasks', query }),
    taskDetails: (query) => send({ method: 'taskDetails', query }),
  };
}

/** A channel that stayed open would also receive the requests of all other exporters. */
function post(name: string, message: Request | Response): void {
  const channel = new BroadcastChannel(name);
  channel.postMessage(message);
  channel.close();
}

function dataOf<Data extends Request | Response>(message: unknown): Data {
  return (message as { readonly data: Data }).data;
}
