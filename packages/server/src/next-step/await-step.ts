/** Lets a gateway wait for the next step of an instance in the read model. */
import { type AwaitStep, GrpcError, StatusCode } from '@grevy/gateway';
import {
  type Bus,
  keyFromText,
  keyToText,
  partitionOfKey,
  type Runtime,
  unauthorizedReadReason,
} from '@grevy/protocol';
import type { LogEnds, ReadModel } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { gatewayErrorOf } from '../read-model/gateway-error.js';
import { PartitionSteps } from './partition-steps.js';

export function stepAwaiter(
  readModel: ReadModel,
  bus: Pick<Bus, 'topology'>,
  askLeader: (partitionId: number) => Promise<LogEnds['partitions']>,
  runtime: Runtime = SYSTEM_RUNTIME,
): AwaitStep {
  const partitions = new Map<number, PartitionSteps>();
  return async (request, access, signal) => {
    const notFound = () =>
      new GrpcError(
        StatusCode.NOT_FOUND,
        `Expected to find a process instance with key '${request.processInstanceKey}', but there is none`,
      );
    const key = keyFromText(request.processInstanceKey);
    if (key === undefined) throw notFound();
    const id = partitionOfKey(key);
    if (id < 1 || id > (bus.topology()?.partitionsCount ?? Infinity)) throw notFound();
    const steps = partitions.getOrInsertComputed(
      id,
      () => new PartitionSteps(id, readModel, () => askLeader(id), runtime),
    );
    const result = await steps
      .wait({ ...request, processInstanceKey: keyToText(key) }, access, signal)
      .catch((error: unknown) => {
        throw gatewayErrorOf(error);
      });
    if (result.kind === 'step') return result;
    if (result.kind !== 'forbidden') throw notFound();
    const reason = unauthorizedReadReason(result.missing ?? 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE');
    throw new GrpcError(
      StatusCode.PERMISSION_DENIED,
      `${reason}. To wait for steps, grant READ_PROCESS_INSTANCE and READ_USER_TASK on the process.`,
    );
  };
}
