/** `client.userTasks`. The gRPC protocol has no calls for user tasks, so these use the REST API (ADR 141). */
import type { ClientSettings } from '../client-settings.js';
import type { CallOptions, GatewayChannel } from '../gateway-channel.js';
import type { UserTaskCallName } from '../instrumentation.js';
import { int64Halves, int64Text } from '../int64.js';
import { variablesText } from '../json-mapper.js';
import type { Attempt } from '../transport.js';
import { errorOfResponse, parsedObject } from './rest-errors.js';
import { type RestRequest, RestTransport } from './rest-transport.js';
import type * as messages from './user-task-messages.js';

/** A change that has timed out may still wait for its listeners, so only queries are sent twice. */
const QUERIES: ReadonlySet<UserTaskCallName> = new Set(['SearchUserTasks', 'GetUserTask']);

/**
 * A change resolves when the listeners of the task are done. It rejects with a `GatewayError` of the code
 * `FAILED_PRECONDITION` if one of them denies it, or if another change is under way.
 */
export class UserTaskClient {
  /** @internal */
  constructor(
    private readonly channel: GatewayChannel,
    private readonly settings: ClientSettings,
  ) {}

  /** Ended tasks are found too, unless the filter has a `state`. */
  async search(
    { filter, ...request }: messages.SearchUserTasksRequest = {},
    options?: CallOptions,
  ): Promise<messages.SearchUserTasksResponse> {
    const tenantId = filter?.tenantId ?? this.settings.tenantId;
    const body = JSON.stringify({ ...request, filter: { ...filter, tenantId } });
    return this.#send('SearchUserTasks', { method: 'POST', path: '/user-tasks/search', body }, options);
  }

  async get(request: messages.UserTaskRequest, options?: CallOptions): Promise<messages.UserTask> {
    return this.#send('GetUserTask', { method: 'GET', path: pathOf(request) }, options);
  }

  /** It is rejected if somebody else has the task. */
  claim(request: messages.AssignUserTaskRequest, options?: CallOptions): Promise<void> {
    return this.#assign(request, false, options);
  }

  /** Replaces whoever has the task. */
  assign(request: messages.AssignUserTaskRequest, options?: CallOptions): Promise<void> {
    return this.#assign(request, true, options);
  }

  async unassign(request: messages.UserTaskRequest, options?: CallOptions): Promise<void> {
    await this.#send('UnassignUserTask', { method: 'DELETE', path: `${pathOf(request)}/assignee` }, options);
  }

  async update(request: messages.UpdateUserTaskRequest, options?: CallOptions): Promise<void> {
    const body = JSON.stringify({ changeset: request.changeset, action: request.action });
    await this.#send('UpdateUserTask', { method: 'PATCH', path: pathOf(request), body }, options);
  }

  async complete(request: messages.CompleteUserTaskRequest, options?: CallOptions): Promise<void> {
    const variables = variablesText(request.variables, this.settings.jsonMapper) || '{}';
    const body = `{"variables":${variables},"action":${JSON.stringify(request.action ?? null)}}`;
    const path = `${pathOf(request)}/completion`;
    await this.#send('CompleteUserTask', { method: 'POST', path, body }, options);
  }

  async #assign(
    request: messages.AssignUserTaskRequest,
    allowOverride: boolean,
    options: CallOptions | undefined,
  ): Promise<void> {
    const body = JSON.stringify({ assignee: request.assignee, action: request.action, allowOverride });
    const path = `${pathOf(request)}/assignment`;
    await this.#send('AssignUserTask', { method: 'POST', path, body }, options);
  }

  #send<Response>(
    call: UserTaskCallName,
    request: RestRequest,
    options: CallOptions | undefined,
  ): Promise<Response> {
    const transport = new RestTransport(this.settings);
    const send = async (attempt: Attempt): Promise<unknown> => {
      const { status, body, error } = await transport.attempt(call, request, attempt);
      if (error !== undefined) throw error;
      if (status === 204) return undefined;
      const json = parsedObject(body);
      if (json === undefined) throw errorOfResponse(call, transport.root, status, body);
      return json;
    };
    return this.channel.call(call, send, QUERIES.has(call), options) as Promise<Response>;
  }
}

/** @throws TypeError or RangeError for what is no key */
function pathOf({ userTaskKey }: messages.UserTaskRequest): string {
  return `/user-tasks/${int64Text(int64Halves(userTaskKey, 'userTaskKey', false), false)}`;
}
