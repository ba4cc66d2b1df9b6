/** The calls with which a client in the same process suspends and resumes process instances. They need no port (ADR 141). */
import type { LocalCall, SuspensionCall, SuspensionCallName } from '@grevy/protocol';
import { auditIfRefused } from './audit/audited-rpcs.js';
import { resumeProcessInstance, suspendProcessInstance } from './commands/suspend-process-instance.js';
import { admit, type GatewayServices } from './gateway-service.js';
import { givenKey } from './given-key.js';

const CHANGES = {
  SuspendProcessInstance: [suspendProcessInstance, 'SUSPEND'],
  ResumeProcessInstance: [resumeProcessInstance, 'RESUME'],
} as const satisfies Record<SuspensionCallName, unknown>;

export function isSuspensionCall(name: string): name is SuspensionCallName {
  return Object.hasOwn(CHANGES, name);
}

export async function changeSuspension(
  name: SuspensionCallName,
  { processInstanceKey, includeCalledInstances }: SuspensionCall,
  call: LocalCall,
  services: GatewayServices,
): Promise<object> {
  const [command, operationType] = CHANGES[name];
  const audited = { entityType: 'PROCESS_INSTANCE', operationType, entityKey: processInstanceKey } as const;
  const caller = await admit(command, () => audited, call, services);
  try {
    await command.execute(
      { processInstanceKey: givenKey(processInstanceKey), includeCalledInstances },
      caller,
      services,
    );
    return {};
  } catch (error) {
    await auditIfRefused(error, audited, caller, services);
    throw error;
  }
}
