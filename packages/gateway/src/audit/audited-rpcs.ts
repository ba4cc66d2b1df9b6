/** Runs the handlers of gRPC calls, over the network or in the same process, and audits the changes that they refuse. */
import type { Access } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices } from '../command.js';
import { isRefusal } from '../errors.js';
import type { ServerStreamingCalls, UnaryCalls } from '../grpc/messages.js';
import type { Deliveries, ServerStreamingRpc } from '../rpc/server-streaming-rpc.js';
import type { UnaryAnswer, UnaryRpc } from '../rpc/unary-rpc.js';
import type { Actor } from './audit-reporter.js';
import type { AuditedChange } from './audited-change.js';
import { changeOfRpc } from './rpc-changes.js';

export function handleUnary<N extends keyof UnaryCalls>(
  rpc: UnaryRpc<N>,
  request: UnaryCalls[N]['request'],
  caller: Caller,
  services: CommandServices,
): Promise<UnaryAnswer<N>> {
  const answer = rpc.handle(request, caller, services);
  return isUnrestricted(caller.access)
    ? answer
    : audited(answer, changeOfRpc(rpc.name, request), caller, services);
}

/**
 * Runs the handler of a server-streaming call. If the handler throws a refusal before the stream begins, audits it and rethrows
 * it.
 */
export function handleStreaming<N extends keyof ServerStreamingCalls>(
  rpc: ServerStreamingRpc<N, Deliveries<ServerStreamingCalls[N]['response']>>,
  request: ServerStreamingCalls[N]['request'],
  responses: Deliveries<ServerStreamingCalls[N]['response']>,
  caller: Caller,
  services: CommandServices,
): void {
  try {
    rpc.handle(request, responses, caller, services);
  } catch (error) {
    void auditIfRefused(error, changeOfRpc(rpc.name, request), caller, services);
    throw error;
  }
}

/** Writes an audit entry if the error is the refusal of a change. Never rejects. */
export async function auditIfRefused(
  error: unknown,
  change: AuditedChange | undefined,
  actor: Actor,
  { audit }: Pick<CommandServices, 'audit'>,
): Promise<void> {
  if (change !== undefined && isRefusal(error)) await audit.refused(change, error.message, actor);
}

/** Audits the call if it is refused. This is a separate function so that its closure does not keep the request in memory. */
function audited<Answer>(
  answer: Promise<Answer>,
  change: AuditedChange | undefined,
  caller: Caller,
  services: CommandServices,
): Promise<Answer> {
  return answer.catch(async (error: unknown) => {
    await auditIfRefused(error, change, caller, services);
    throw error;
  });
}

/** Whether the caller has all permissions and all tenants. Such a caller is never refused, so its calls skip the audit. */
function isUnrestricted({ permissions, tenants }: Access): boolean {
  return permissions.kind === 'all' && tenants.kind === 'all';
}
