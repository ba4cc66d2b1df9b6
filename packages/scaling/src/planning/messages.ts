/** Formats brokers and steps for messages. */
import type { ChangeStep } from '../configuration/change-step.js';

/** Formats a list of brokers, such as `broker 3` or `brokers 3, 4 and 5`. */
export function formatBrokers(ids: readonly number[]): string {
  if (ids.length === 1) return `broker ${ids.join()}`;
  return `brokers ${ids.slice(0, -1).join(', ')} and ${ids.slice(-1).join()}`;
}

/** Formats the start of a sentence, such as `Broker 3 is` or `Brokers 3 and 4 are`. */
export function brokersAre(ids: readonly number[]): string {
  return `B${formatBrokers(ids).slice(1)} ${ids.length === 1 ? 'is' : 'are'}`;
}

/**
 * Describes the current step of a cluster change. If no step is pending, the change is in its final phase, which moves the
 * leaders to their preferred brokers.
 */
export function formatCurrentStep(completedCount: number, pending: readonly ChangeStep[]): string {
  const [step] = pending;
  if (step === undefined) return 'Moving leaders to their preferred brokers';
  return `Step ${completedCount + 1} of ${completedCount + pending.length}: ${formatStep(step)}`;
}

export function formatStep(step: ChangeStep): string {
  const broker = `broker ${step.brokerId}`;
  switch (step.operation) {
    case 'BROKER_ADD':
      return `Add ${broker}`;
    case 'BROKER_REMOVE':
      return `Remove ${broker}${step.isForced === true ? ' by force' : ''}`;
    case 'PARTITION_JOIN': {
      const replaced = step.replaces === undefined ? '' : `, in place of broker ${step.replaces}`;
      return `Copy partition ${step.partitionId} to ${broker}${replaced}`;
    }
    case 'PARTITION_LEAVE':
      return `Remove partition ${step.partitionId} from ${broker}`;
    case 'PARTITION_RECONFIGURE_PRIORITY':
      return `Give ${broker} priority ${step.priority} for partition ${step.partitionId}`;
    case 'PARTITION_FORCE_RECONFIGURE':
      return `Keep partition ${step.partitionId} on ${formatBrokers(step.brokers)} only`;
    case 'START_PARTITION_SCALE_UP':
      return `Prepare for ${step.partitionCount} partitions`;
    case 'PARTITION_BOOTSTRAP':
      return `Create partition ${step.partitionId} on ${formatBrokers(step.brokers)}`;
    case 'AWAIT_REDISTRIBUTION_COMPLETION':
      return `Route new instances to all ${step.partitionCount} partitions`;
  }
}
