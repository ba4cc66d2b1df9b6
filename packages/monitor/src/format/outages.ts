/** Formats the partitions or brokers that are down. */

/** Returns a text that is short enough for the top bar: `Broker 2 is down`, or `3 brokers are down`. */
export function formatDown(noun: 'Partition' | 'Broker', ids: readonly number[]): string {
  return ids.length === 1 ? `${noun} ${ids.join()} is down` : `${ids.length} ${noun.toLowerCase()}s are down`;
}

/** Names each partition that is down, and says what that means. */
export function formatDownPartitions(ids: readonly number[]): readonly [title: string, effect: string] {
  const isOne = ids.length === 1;
  const names = new Intl.ListFormat('en-GB').format(ids.map(String));
  return [
    isOne ? `Partition ${names} is down.` : `Partitions ${names} are down.`,
    `${isOne ? 'Its' : 'Their'} instances are blocked. Nothing is lost.`,
  ];
}
