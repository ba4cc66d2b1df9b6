/** Forwards a gateway process's queries about the history of a resource to the server, because that process has no read model. */
import type { ResourceHistory } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { HistoryRequest, HistoryResponse } from './gateway-messages.js';

type Arguments<Method extends keyof ResourceHistory> = Parameters<ResourceHistory[Method]>;
type Result<Method extends keyof ResourceHistory> = ReturnType<ResourceHistory[Method]>;

/** The client side, in a gateway's process. That process ends with the server, so no request is left waiting. */
export class RemoteResourceHistory implements ResourceHistory {
  readonly #waiting = new Map<number, (response: HistoryResponse) => void>();
  #lastId = 0;

  constructor(private readonly send: (request: HistoryRequest) => void) {}

  kindOf(...parameters: Arguments<'kindOf'>): Result<'kindOf'> {
    return this.#request('kindOf', parameters) as Result<'kindOf'>;
  }

  itemsOf(...parameters: Arguments<'itemsOf'>): Result<'itemsOf'> {
    return this.#request('itemsOf', parameters) as Result<'itemsOf'>;
  }

  hasRunningInstances(...parameters: Arguments<'hasRunningInstances'>): Result<'hasRunningInstances'> {
    return this.#request('hasRunningInstances', parameters) as Result<'hasRunningInstances'>;
  }

  showsDeletion(...parameters: Arguments<'showsDeletion'>): Result<'showsDeletion'> {
    return this.#request('showsDeletion', parameters) as Result<'showsDeletion'>;
  }

  receive(response: HistoryResponse): void {
    this.#waiting.get(response.id)?.(response);
    this.#waiting.delete(response.id);
  }

  async #request(method: keyof ResourceHistory, parameters: HistoryRequest['parameters']): Promise<unknown> {
    const id = (this.#lastId += 1);
    const { result, errorMessage } = await new Promise<HistoryResponse>((resolve) => {
      this.#waiting.set(id, resolve);
      this.send({ kind: 'history', id, method, parameters });
    });
    if (errorMessage !== undefined) throw new Error(errorMessage);
    return result;
  }
}

/** Handles a gateway process's request on the server side. */
export async function respondTo(
  { id, method, parameters }: HistoryRequest,
  history: ResourceHistory,
): Promise<HistoryResponse> {
  try {
    return { kind: 'history', id, result: await Reflect.apply(history[method], history, parameters) };
  } catch (error) {
    return { kind: 'history', id, errorMessage: messageOf(error) };
  }
}
