/** `client.userTasks`. The gRPC protocol has no calls for user tasks, so these use the REST API, or a gateway in the same process (ADR 44). */
import type { UserTaskCall, UserTaskCallName } from '@grevy/protocol';
import type { ClientSettings } from '../client-settings.js';
import type { CallOptions } from '../gateway-channel.js';
import { int64Halves, int64Text } from '../int64.js';
import { variablesText } from '../json-mapper.js';
import type { UserTaskOutput } from '../typed/model-types.js';
import type { ProcessId, Unchecked, UserTaskId } from '../typed/names.js';
import type { Checked } from '../typed/requests.js';
import type { CaseVariables } from './case-messages.js';
import { responseWithVariables } from './instance-waits.js';
import type { RestCaller } from './rest-calls.js';
import type * as messages from './user-task-messages.js';

/**
 * The calls for user tasks. A change resolves when the task's listeners are done. It rejects with a `GatewayError`
 * (`FAILED_PRECONDITION`) if a listener denies it, or if another change is in progress.
 */
export class UserTaskClient {
  /** @internal */
  constructor(
    private readonly rest: RestCaller,
    private readonly settings: ClientSettings,
  ) {}

  /** Searches for user tasks. Ended tasks are found too, unless the filter has a `state`. */
  async search(
    { filter, ...request }: messages.SearchUserTasksRequest = {},
    options?: CallOptions,
  ): Promise<messages.SearchUserTasksResponse> {
    const tenantId = filter?.tenantId ?? this.settings.tenantId;
    const body = JSON.stringify({ ...request, filter: { ...filter, tenantId } });
    return this.#send('SearchUserTasks', { body }, options);
  }

  async get(request: messages.UserTaskRequest, options?: CallOptions): Promise<messages.UserTask> {
    return this.#send('GetUserTask', keyOf(request), options);
  }

  /** Reads a task with its form and the variables that it sees. With generated types, `getWithForm<'order'>(…)` names its process. */
  async getWithForm<P extends ProcessId = Unchecked>(
    request: messages.UserTaskRequest,
    options?: CallOptions,
  ): Promise<messages.UserTaskWithForm<CaseVariables<P>>> {
    return responseWithVariables(
      await this.rest.call('GetUserTaskWithForm', keyOf(request), options),
      this.settings,
    );
  }

  /** Assigns the task. The call is rejected if another user is already assigned. */
  claim(request: messages.AssignUserTaskRequest, options?: CallOptions): Promise<void> {
    return this.#assign(request, false, options);
  }

  /** Assigns the task, replacing any current assignee. */
  assign(request: messages.AssignUserTaskRequest, options?: CallOptions): Promise<void> {
    return this.#assign(request, true, options);
  }

  async unassign(request: messages.UserTaskRequest, options?: CallOptions): Promise<void> {
    await this.#send('UnassignUserTask', keyOf(request), options);
  }

  async update(request: messages.UpdateUserTaskRequest, options?: CallOptions): Promise<void> {
    const body = JSON.stringify({ changeset: request.changeset, action: request.action });
    await this.#send('UpdateUserTask', { ...keyOf(request), body }, options);
  }

  /**
   * Completes a user task. With generated types, the variables must fit some user task, or the task that is named as in
   * `complete<'approve'>(…)`.
   */
  async complete<U extends UserTaskId = keyof Grevy.UserTasks>(
    request: Checked<messages.CompleteUserTaskRequest, { variables?: UserTaskOutput<U> }>,
    options?: CallOptions,
  ): Promise<void> {
    const variables = variablesText(request.variables, this.settings.jsonMapper) || '{}';
    const check = request.checkForm === true ? ',"checkForm":true' : '';
    const body = `{"variables":${variables},"action":${JSON.stringify(request.action ?? null)}${check}}`;
    await this.#send('CompleteUserTask', { ...keyOf(request), body }, options);
  }

  async #assign(
    request: messages.AssignUserTaskRequest,
    allowOverride: boolean,
    options: CallOptions | undefined,
  ): Promise<void> {
    const body = JSON.stringify({ assignee: request.assignee, action: request.action, allowOverride });
    await this.#send('AssignUserTask', { ...keyOf(request), body }, options);
  }

  #send<Response>(
    call: UserTaskCallName,
    request: UserTaskCall,
    options: CallOptions | undefined,
  ): Promise<Response> {
    return this.rest.call(call, request, options) as Promise<Response>;
  }
}

/**
 * Validates the task's key, and converts it to decimal text.
 * @throws TypeError or RangeError if `userTaskKey` is not a valid key
 */
function keyOf({ userTaskKey }: messages.UserTaskRequest): UserTaskCall {
  return { userTaskKey: int64Text(int64Halves(userTaskKey, 'userTaskKey', false), false) };
}
