/** Works on several items at a time, and takes the next one only when there is capacity, so that memory stays bounded. */

/**
 * Runs `work` for each item. After a failure no further item starts, and the first error is thrown once the running items have
 * ended.
 */
export async function pipeline<Item>(
  items: AsyncIterable<Item> | Iterable<Item>,
  maxInFlight: number,
  work: (item: Item) => Promise<void>,
): Promise<void> {
  const errors: unknown[] = [];
  let inFlight = 0;
  let onEnded = (): void => undefined;
  const untilFewerThan = async (count: number): Promise<void> => {
    while (inFlight >= count) await new Promise<void>((resolve) => (onEnded = resolve));
  };
  try {
    for await (const item of items) {
      if (errors.length > 0) break;
      inFlight++;
      void work(item)
        .catch((error: unknown) => void errors.push(error))
        .finally(() => {
          inFlight--;
          onEnded();
        });
      await untilFewerThan(maxInFlight);
    }
  } finally {
    await untilFewerThan(1);
  }
  if (errors.length > 0) throw errors[0];
}
