/** Gives processes that are connected by call activities one shared root variable scope for the data-flow analysis. */
import type { ExecutableProcess } from '../model/elements.js';
import { referencesOf } from '../model/references.js';
import type { ModelData } from './model-data.js';
import { VariableScope } from './variable.js';

export function rootScopesOf({
  processes,
  budget,
}: ModelData): ReadonlyMap<ExecutableProcess, VariableScope> {
  const byId = new Map<string | undefined, ExecutableProcess>(
    processes.map((process) => [process.id, process]),
  );
  const neighbours = new Map<ExecutableProcess, ExecutableProcess[]>(
    processes.map((process) => [process, []]),
  );
  for (const caller of processes) {
    for (const { kind, targetId } of referencesOf(caller)) {
      const called = kind === 'process' ? byId.get(targetId) : undefined;
      if (called === undefined) continue;
      neighbours.get(caller)?.push(called);
      neighbours.get(called)?.push(caller);
    }
  }
  const roots = new Map<ExecutableProcess, VariableScope>();
  for (const first of processes) {
    if (roots.has(first)) continue;
    const root = new VariableScope(undefined, budget);
    const connected = new Set([first]);
    for (const process of connected) {
      roots.set(process, root);
      for (const neighbour of neighbours.get(process) ?? []) connected.add(neighbour);
    }
  }
  return roots;
}
