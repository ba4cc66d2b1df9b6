/** Wraps a bus so that it reports the duration and outcome of each command to an observer. */
import type {
  Bus,
  CommandFailureCode,
  CommandOutcome,
  CommandRequest,
  RejectionType,
  Runtime,
  ValueType,
} from '@grevy/protocol';
import { type GatewayObserver, requestTypeOf } from './observer.js';

export function observedBus(bus: Bus, observer: GatewayObserver, runtime: Runtime): Bus {
  return {
    topology: () => bus.topology(),
    onTopologyChange: (listener) => bus.onTopologyChange(listener),
    onJobsAvailable: (listener) => bus.onJobsAvailable(listener),
    onReconnect: (listener) => bus.onReconnect?.(listener) ?? (() => undefined),
    openJobStream: (spec, push) => bus.openJobStream(spec, push),
    send<V extends ValueType>(request: CommandRequest<V>, timeoutMs: number): Promise<CommandOutcome> {
      const startMs = runtime.monotonicMs();
      const { partitionId } = request;
      const requestType = requestTypeOf(request.valueType, request.intent);
      return bus.send(request, timeoutMs).then((outcome) => {
        observer.commandEnded(partitionId, requestType, runtime.monotonicMs() - startMs, failureOf(outcome));
        return outcome;
      });
    },
  };
}

function failureOf(outcome: CommandOutcome): CommandFailureCode | RejectionType | undefined {
  switch (outcome.kind) {
    case 'accepted':
      return undefined;
    case 'rejected':
      return outcome.rejectionType;
    case 'failed':
      return outcome.code;
  }
}
