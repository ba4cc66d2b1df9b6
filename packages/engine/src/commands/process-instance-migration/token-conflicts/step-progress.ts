/**
 * Classifies the steps of a scope as behind or ahead of its tokens. The state does not record what has run, so a step counts as
 * passed if it lies on any path to the tokens. Only the current round of a loop counts.
 */
import { isInFlow, type Marking } from './scope-tokens.js';
import { closure, type TokenNode } from './token-node.js';

/**
 * The progress of a step relative to the tokens. `repeatable` means that a non-interrupting event may start it any number of
 * times.
 */
export type Progress = 'passed' | 'pending' | 'repeatable';

/** Returns the progress of each step by id. Active steps are left out, and so are steps on paths that were not taken. */
export function stepProgress(marking: Marking): ReadonlyMap<string, Progress> {
  const { graph, scope, stage } = marking;
  if (stage !== 'open') {
    const stepIds = graph.get(scope.id)?.stepIds ?? [];
    return new Map(stepIds.map((id) => [id, stage === 'starting' ? 'pending' : 'passed']));
  }
  const progress = new Map<TokenNode | undefined, Progress>();
  for (const { id, startEvent } of 'eventSubProcesses' in scope ? scope.eventSubProcesses : [])
    progress.set(graph.get(id), startEvent.interrupting ? 'pending' : 'repeatable');
  const tokens = marking.tokens.filter(isInFlow);
  const ahead = closure(tokens, 'later');
  for (const node of ahead) progress.set(node, 'pending');
  // Find the steps that are concurrent with all tokens. Such a step lies on a parallel branch that has no token. That branch must
  // already have ended, so the step counts as passed.
  const beside = [...(tokens[0]?.concurrent ?? [])].filter((node) =>
    tokens.every(({ concurrent }) => concurrent.has(node)),
  );
  for (const node of [...closure(tokens, 'earlier'), ...beside])
    progress.set(node, !ahead.has(node) ? 'passed' : node.isRepeatable ? 'repeatable' : 'pending');
  for (const node of tokens) progress.delete(node);
  return new Map([...progress].flatMap(([node, each]) => (node?.stepIds ?? []).map((id) => [id, each])));
}
