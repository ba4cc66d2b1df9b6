/**
 * Finds reads of a called process's variables after an error event of its call activity. A call that ends with an error returns
 * no variables.
 */
import type { ProcessElement } from '../../model/elements.js';
import type { DataFlow } from '../data-flow.js';
import { followers } from '../followers.js';
import type { Mistake } from './mistake.js';

export function* unreturnedVariables({ models, reads, writes }: DataFlow): Generator<Mistake> {
  for (const { element: event } of models.elements) {
    if (!('attachedTo' in event) || event.eventType !== 'ERROR') continue;
    const { attachedTo } = event;
    const call = 'innerActivity' in attachedTo ? attachedTo.innerActivity : attachedTo;
    if (!('processId' in call) || !models.budget.spend((reads.length + models.elements.length) / 8)) continue;
    const targets = attachedTo.outgoing.map(({ target }) => target);
    const afterCompletion = new Set([...targets, ...followers(targets)]);
    const nodes = [event, ...followers([event])].filter((node) => !afterCompletion.has(node));
    const readers = new Set<ProcessElement>([...nodes, ...nodes.flatMap(({ outgoing }) => outgoing)]);
    for (const { read, by, place } of reads) {
      if (by === undefined || !readers.has(by.element) || read.kind !== 'variable' || read.isGuarded)
        continue;
      const writers = (writes.get(read.name) ?? []).map((write) => write.by.process.id);
      if (writers.length === 0 || writers.some((id) => id !== call.processId.text)) continue;
      const message = `Only the called process '${call.processId.text}' writes '${read.name}', and a process that ends with an error returns no variables, so it is null after '${event.id}'. Use an error code for each cause instead.`;
      yield { kind: 'unknown-variable', place, message };
    }
  }
}
