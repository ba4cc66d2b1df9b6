/** A compensation handler runs in the scope of its throw event, and not in the scope in which it is drawn (spec 30 §1.2). */
import type { ExecutableProcess, FlowNode, ProcessElement } from '../model/elements.js';
import type { Budget } from './budget.js';
import type { ControlFlow } from './control-flow.js';
import { drawnScopeOf, withFlowScopes } from './reachability.js';

export interface CompensationScope {
  readonly activity: FlowNode;
  /** The innermost scope around all events that can start the handler; undefined if there is no such event. */
  readonly scope: ProcessElement | undefined;
}

/** Yields the scope of each compensation handler. A multi-instance handler is keyed by its inner activity. */
export function* compensationScopesOf(
  { elementsById }: ExecutableProcess,
  controlFlow: () => ControlFlow,
  budget: Budget,
): Generator<readonly [ProcessElement, CompensationScope]> {
  const nodes = [...elementsById.values()].filter((element) => 'outgoing' in element);
  const throwers = nodes.filter((node) => 'event' in node && 'activityId' in node.event);
  for (const activity of nodes) {
    for (const { handler } of 'boundaryEvents' in activity ? activity.compensations : []) {
      const around = withFlowScopes(activity);
      if (!budget.spend(throwers.length * around.length)) return;
      const [first, ...others] = throwersFor(around, throwers, controlFlow()).map((thrower) =>
        withFlowScopes(drawnScopeOf(thrower)),
      );
      const scope = first?.find((each) => others.every((other) => other.includes(each)));
      yield [innerOf(handler), { activity: innerOf(activity), scope }];
    }
  }
}

/**
 * Returns the throw events that can compensate an activity.
 * @param around the activity and its enclosing scopes
 */
function throwersFor(
  around: readonly ProcessElement[],
  throwers: readonly FlowNode[],
  flow: ControlFlow,
): readonly FlowNode[] {
  const candidates = throwers.flatMap((thrower) => {
    const completed = compensatedBy(thrower, around);
    return completed === undefined ? [] : { thrower, completed };
  });
  // Prefer the compensation throw events that can run after the activity has completed. Any other throw event would find nothing
  // to compensate, for example one that is reached only by interrupting the activity's sub-process.
  const later = candidates.filter(
    ({ thrower, completed }) =>
      drawnScopeOf(thrower) !== drawnScopeOf(completed) ||
      flow.leadsTo(flow.at(completed, 'exit'), flow.at(thrower, 'active')),
  );
  return (later.length > 0 ? later : candidates).map(({ thrower }) => thrower);
}

/**
 * Returns the element that a throw event compensates: the activity itself or one of its enclosing sub-processes. A throw event in
 * an event sub-process can also compensate elements of the outer scope.
 * @param around the activity and its enclosing elements, innermost first
 */
export function compensatedBy(thrower: FlowNode, around: readonly ProcessElement[]): FlowNode | undefined {
  const scope = drawnScopeOf(thrower);
  const seen = scope.elementType === 'EVENT_SUB_PROCESS' ? [scope, drawnScopeOf(scope)] : [scope];
  const activityId =
    'event' in thrower && 'activityId' in thrower.event ? thrower.event.activityId : undefined;
  for (const element of around) {
    if (!('outgoing' in element) || element.elementType === 'EVENT_SUB_PROCESS') break;
    if (seen.includes(drawnScopeOf(element)))
      return (activityId ?? element.id) === element.id ? element : undefined;
  }
  return undefined;
}

function innerOf(node: FlowNode): FlowNode {
  return 'innerActivity' in node ? node.innerActivity : node;
}
