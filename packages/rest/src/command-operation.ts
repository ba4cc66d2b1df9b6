/** Builds the operations that translate a request into one command of the gateway, and respond with 204. */
import type { Fields } from '@grevy/api';
import type { GatewayCommand } from '@grevy/gateway';
import type { RequiredPermission } from '@grevy/protocol';
import {
  type Definition,
  type Method,
  type Operation,
  operation,
  type OperationRequest,
} from './operation.js';
import { NO_CONTENT } from './response.js';

interface CommandDefinition<P extends string, Q extends Fields, B, Request> extends Pick<
  Definition<P, Q, B>,
  'path' | 'summary' | 'resourceId' | 'query' | 'body'
> {
  readonly method: Exclude<Method, 'GET'>;
  readonly command: GatewayCommand<Request, Promise<unknown>>;
  /** The permission of this operation, if the command serves several. By default it is that of the command. */
  readonly permission?: RequiredPermission;
  readonly request: (request: OperationRequest<P, Q, B>) => NoInfer<Request>;
}

export function commandOperation<
  P extends string,
  Request,
  B = undefined,
  Q extends Fields = Readonly<Record<never, never>>,
>({ command, request, ...definition }: CommandDefinition<P, Q, B, Request>): Operation {
  return operation<P, B, Q>({
    permission: command.permission,
    ...definition,
    writes: true,
    response: NO_CONTENT,
    handle: async (parts, call) => {
      await call.send(command, request(parts));
    },
  });
}
