/** Distinguishes the elements that no token can reach from those that a simulation has merely not reached. */
import type { ExecutableProcess } from '@grevy/bpmn';
import { conditionsBefore, isFirstBehind, reachabilityOf } from '@grevy/bpmn/data-flow';
import type { Finding, NotReached } from './finding.js';

export interface MissedElements {
  readonly unreachable: readonly Finding[];
  readonly notReached: readonly NotReached[];
}

/**
 * Returns the elements that a simulation has not reached. Only the first such element of each branch is listed, and not those
 * that follow it.
 */
export function missedElements(
  process: ExecutableProcess,
  isReached: (id: string) => boolean,
): MissedElements {
  const { reachable, unreachable } = reachabilityOf(process);
  const { id: processId } = process;
  return {
    unreachable: unreachable
      .filter(({ node }) => !isReached(node.id))
      .map(({ node, reason }) => ({
        kind: 'never-reached',
        processId,
        elementIds: [node.id],
        message: `No path comes to '${node.id}': ${reason}.`,
        seed: undefined,
        steps: [],
      })),
    notReached: reachable
      .filter((node) => !isReached(node.id) && isFirstBehind(node, ({ id }) => isReached(id)))
      .map((node) => ({ processId, elementId: node.id, conditions: conditionsBefore(node) })),
  };
}
