/**
 * Checks that a deployment or deletion keeps a process's start timers if the file of its latest version stays the same (spec 12
 * §12.11.2).
 */
import { PARKED_MS } from '@grevy/protocol';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';

export function startTimersOracle(product: Product): Oracle {
  let before = schedulesOf(product);
  let seenRecords = 0;
  return {
    afterAction: () => {
      const after = schedulesOf(product);
      // Collect the definitions whose timers have fired since the previous action. The clock moves before each action, so a timer
      // may have changed simply because it fired.
      const fired = product.records
        .slice(seenRecords)
        .flatMap(({ valueType, intent, value }) =>
          valueType === 'TIMER' && intent === 'TRIGGERED' ? value.processDefinitionKey : [],
        );
      seenRecords = product.records.length;
      for (const [file, { key, timers }] of after) {
        const old = before.get(file);
        if (!old || old.key === key || old.isParked || fired.includes(old.key)) continue;
        if (old.timers !== timers || fired.includes(key))
          throw new Violation(
            'start timers: an unchanged file keeps its timers',
            `${old.timers} became ${timers}`,
          );
      }
      before = after;
      return Promise.resolve();
    },
  };
}

/**
 * Returns the start timers of the latest version of each process. The map's keys consist of the tenant, the process ID and the
 * model's checksum.
 */
function schedulesOf(product: Product) {
  const state = product.stateOf(1);
  return new Map(
    [...state.processVersions.entries()].map(([process, { latestKey: key }]) => {
      const timers = [...state.timers.ofOwner(key)];
      const texts = timers.map(
        ({ value, isSuspended }) =>
          `${value.targetElementId} ${value.dueDate} ${value.repetitions} ${isSuspended}`,
      );
      return [
        `${process} ${state.processDefinitions.get(key)?.value.checksum.join()}`,
        {
          key,
          timers: texts.sort().join(),
          isParked: timers.some(({ value }) => value.dueDate === PARKED_MS),
        },
      ] as const;
    }),
  );
}
