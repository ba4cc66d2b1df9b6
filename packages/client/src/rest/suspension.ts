/** Suspending and resuming a process instance. The gRPC protocol has no such calls, so they use the REST API, or a gateway in the same process. */
import type { SuspensionCall, SuspensionCallName } from '@grevy/protocol';
import type { Int64Input } from '@grevy/protocol/gateway-messages/client';
import type { ClientSettings } from '../client-settings.js';
import { int64Halves, int64Text } from '../int64.js';
import type { Attempt, Transport } from '../transport.js';
import { RestTransport } from './rest-transport.js';

export interface SuspensionRequest {
  readonly processInstanceKey: Int64Input;
  /** Also the instances that it has called, directly or not. By default they are left as they are. */
  readonly includeCalledInstances?: boolean;
}

const PATH_ENDS: Readonly<Record<SuspensionCallName, string>> = {
  SuspendProcessInstance: 'suspension',
  ResumeProcessInstance: 'resumption',
};

/**
 * Returns what makes one attempt of the call.
 * @throws TypeError or RangeError for what is no key
 */
export function suspensionAttempt(
  name: SuspensionCallName,
  { processInstanceKey: key, includeCalledInstances = false }: SuspensionRequest,
  settings: ClientSettings,
  transport: Transport | undefined,
): (attempt: Attempt) => Promise<unknown> {
  const processInstanceKey = int64Text(int64Halves(key, 'processInstanceKey', false), false);
  const call: SuspensionCall = { processInstanceKey, includeCalledInstances };
  const inProcess = settings.restAddress === undefined ? transport?.suspension : undefined;
  if (inProcess !== undefined) return (attempt) => inProcess(name, call, attempt);
  const rest = new RestTransport(settings);
  const path = `/process-instances/${processInstanceKey}/${PATH_ENDS[name]}`;
  // Camunda does not know the property.
  const body = JSON.stringify(includeCalledInstances ? { includeCalledInstances } : {});
  return async (attempt) => {
    const { error } = await rest.attempt(name, { method: 'POST', path, body }, attempt);
    if (error !== undefined) throw error;
  };
}
