// What a run of the chaos test says at its end: which faults and changes there were, and how much was checked after them.
import { status } from '@grpc/grpc-js';
import type { CheckedLoad } from '@grevy/test-support/cluster/checked-load';
import type { ExportedNotes } from '@grevy/test-support/cluster/exported-notes';
import type { FaultName } from './faults.js';

export class ChaosReport {
  readonly #faults = new Map<FaultName, number>();
  readonly #changes: string[] = [];

  changed(change: string): void {
    this.#changes.push(change);
  }

  had(fault: FaultName): void {
    this.#faults.set(fault, (this.#faults.get(fault) ?? 0) + 1);
  }

  /** @param exported undefined when it was not read, since something else was missing before */
  text({ confirmed, failures }: CheckedLoad, exported: ExportedNotes | undefined): string {
    const faults = [...this.#faults].map(([name, count]) => `  ${name}: ${count}`);
    const refusals = [...failures].map(([code, count]) => `${status[Number(code)] ?? String(code)} ${count}`);
    return [
      `Faults: ${[...this.#faults.values()].reduce((sum, count) => sum + count, 0)}`,
      ...faults,
      `Changes of the cluster: ${this.#changes.length}`,
      ...[...new Set(this.#changes)].map(
        (change) => `  ${change}: ${this.#changes.filter((each) => each === change).length}`,
      ),
      'Confirmed to clients, and checked:',
      `  instances created: ${confirmed.created}`,
      `  messages published: ${confirmed.published}`,
      `  jobs completed: ${confirmed.completed}`,
      exported === undefined
        ? 'Exports were not checked.'
        : `Exported, and checked: ${exported.records} records, of them ${exported.ended.size} ends of instances and ${exported.deliveries.size} deliveries of messages and signals`,
      `Refused calls: ${refusals.join(', ') || 'none'}`,
    ].join('\n');
  }
}
