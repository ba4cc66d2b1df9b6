/** Determines where a consumer starts in a partition if its group has no committed offset there, or one that is out of range. */
import { ConnectorInputError, type InboundContext, type Input, input, invalidInput } from '@grevy/connectors';
import type { Admin, Consumer } from 'kafkajs';

export const offsetResetInput = input.optional(input.choice('latest', 'earliest', 'none'), 'latest');

/** Reads one offset for each partition, given as a list or as a comma-separated string. */
export const offsetsInput: Input<readonly string[]> = (value, path) => {
  if (value === null || value === '') return [];
  const offsets = input
    .list(input.text)(typeof value === 'object' ? value : String(value).split(','), path)
    .map((each) => each.trim());
  if (!offsets.every((each) => /^\d+$/.test(each))) throw invalidInput(path, 'a list of offsets', value);
  return offsets;
};

export interface Subscription {
  readonly topic: string;
  readonly groupId: string;
  readonly reset: ReturnType<typeof offsetResetInput>;
  readonly offsets: readonly string[];
}

export class StartOffsets {
  private constructor(
    private readonly admin: Admin,
    private readonly subscription: Subscription,
    private readonly byPartition: ReadonlyMap<number, string>,
  ) {}

  /**
   * Reads the start offsets. Call this before the consumer joins its group, so that `latest` does not skip messages that are
   * written meanwhile.
   */
  static async read(admin: Admin, subscription: Subscription): Promise<StartOffsets> {
    const { topic, reset, offsets } = subscription;
    const partitions = await admin.fetchTopicOffsets(topic);
    if (offsets.length > 0 && offsets.length !== partitions.length) {
      throw new ConnectorInputError(
        `Expected 'offsets' to have one offset for each of the ${partitions.length} partitions of ${topic}, but it has ${offsets.length}.`,
      );
    }
    const starts = partitions.map(
      ({ partition, low, high }) =>
        [partition, offsets[partition] ?? (reset === 'latest' ? high : low)] as const,
    );
    return new StartOffsets(admin, subscription, new Map(starts));
  }

  /**
   * Commits the start offsets of the assigned Kafka partitions. Without a committed offset, a restarted consumer could start at
   * the end of the topic. It would then skip a first message that it had failed to process.
   */
  async commit(consumer: Consumer, assigned: readonly number[], log: InboundContext['log']): Promise<void> {
    const { topic, groupId, reset } = this.subscription;
    const [group] = await this.admin.fetchOffsets({ groupId, topics: [topic] });
    const committed = new Map(group?.partitions.map(({ partition, offset }) => [partition, offset]));
    const starts = [];
    for (const { partition, low, high } of await this.admin.fetchTopicOffsets(topic)) {
      if (!assigned.includes(partition)) continue;
      const stored = committed.get(partition) ?? '-1';
      let offset = BigInt(stored) < 0n ? this.#firstOffsetOf(partition) : stored;
      if (BigInt(offset) < BigInt(low) || BigInt(offset) > BigInt(high)) {
        const loss = `The group ${groupId} is at offset ${offset} of partition ${partition} of ${topic}, which now begins at ${low} and ends at ${high}. Retention or a deletion has removed messages.`;
        if (reset === 'none')
          throw new ConnectorInputError(
            `${loss} 'autoOffsetReset' is none, so reset the offsets of the group to continue.`,
          );
        offset = reset === 'latest' ? high : low;
        log.warn(`${loss} The consumer skips to offset ${offset}, because 'autoOffsetReset' is ${reset}.`);
      }
      if (offset !== stored) starts.push({ topic, partition, offset });
    }
    if (starts.length === 0) return;
    await consumer.commitOffsets(starts);
    for (const start of starts) consumer.seek(start);
  }

  #firstOffsetOf(partition: number): string {
    const { topic, groupId, reset, offsets } = this.subscription;
    if (reset === 'none' && offsets.length === 0) {
      throw new ConnectorInputError(
        `The group ${groupId} has no committed offset in ${topic}, and 'autoOffsetReset' is none.`,
      );
    }
    // A partition that was added after the offsets were read is consumed from its beginning.
    return this.byPartition.get(partition) ?? '0';
  }
}
