/** Finds loops of pass-through tasks, which never wait and so would run forever (spec 10 §7.6). */
import { BPMN_LIMITS } from '../limits.js';
import type {
  ExecutableProcess,
  FlowNode,
  FlowScope,
  ProcessElement,
  StartEvent,
} from '../model/elements.js';
import type { ReadMeter } from '../read-meter.js';
import { reportProcess, type ModelProblem, type ModelRejection } from './report.js';

const PASS_THROUGH: ReadonlySet<string> = new Set([
  'TASK',
  'MANUAL_TASK',
  'EXCLUSIVE_GATEWAY',
  'INCLUSIVE_GATEWAY',
  'PARALLEL_GATEWAY',
  'START_EVENT',
  'END_EVENT',
  'SUB_PROCESS',
  'MULTI_INSTANCE_BODY',
  'CALL_ACTIVITY',
]);
/** The element types at which the search starts. A loop without any of them is not detected. */
const STARTS: ReadonlySet<string> = new Set(['TASK', 'MANUAL_TASK', 'CALL_ACTIVITY']);

/** Reports the straight-through loops in a file's processes, or returns undefined if there are none. */
export function checkStraightThroughLoops(
  resourceName: string,
  processes: readonly ExecutableProcess[],
  meter?: ReadMeter,
): ModelRejection | undefined {
  const byId = new Map(processes.map((process) => [process.id, process]));
  let report = '';
  const problems: ModelProblem[] = [];
  for (const process of processes) {
    const finding = new LoopSearch(byId, meter).search(process);
    if (finding === undefined) continue;
    meter?.errorCharacters(finding.message.length);
    const problem = { message: finding.message, elementId: finding.elementId };
    if (finding.kind === 'noStartEvent') return { block: `'${resourceName}': null`, problems: [problem] };
    problems.push(problem);
    report += reportProcess(process.id, finding.message);
  }
  return report === '' ? undefined : { block: `\`${resourceName}\`: ${report}`, problems };
}

interface Finding extends ModelProblem {
  readonly kind: 'noStartEvent' | 'loop';
}

class LoopSearch {
  /** Elements from which no loop can be reached. */
  readonly #cleared = new Set<FlowNode>();
  /** The search keeps its own stack, because the longest path that is allowed would overflow the call stack. */
  readonly #path: { readonly node: FlowNode; readonly successors: Iterator<FlowNode, undefined> }[] = [];
  readonly #onPath = new Set<FlowNode>();

  constructor(
    private readonly processes: ReadonlyMap<string, ExecutableProcess>,
    private readonly meter: ReadMeter | undefined,
  ) {}

  search(process: ExecutableProcess): Finding | undefined {
    for (const start of startsOf(process)) {
      let finding = this.#visit(start);
      for (let last; finding === undefined && (last = this.#path.at(-1)) !== undefined;) {
        const next = last.successors.next().value;
        if (next === undefined) this.#leave(last.node);
        else finding = this.#visit(next);
      }
      if (finding !== undefined) return finding;
    }
    return undefined;
  }

  /** Adds a node to the path, unless the search ends at that node. */
  #visit(node: FlowNode): Finding | undefined {
    // Visits are charged to the meter, because a called process is traversed again for each process that calls it.
    this.meter?.lookups(BPMN_LIMITS.lookupsPerVisit);
    if (!PASS_THROUGH.has(node.elementType) || this.#cleared.has(node)) return undefined;
    // The body of a multi-instance activity has the id of its inner activity and is not named on its own.
    if (node.elementType === 'MULTI_INSTANCE_BODY') return this.#visit(node.innerActivity);
    if (this.#onPath.has(node)) return this.#loopFrom(node);
    if (this.#path.length >= BPMN_LIMITS.maxPathLength) {
      return {
        kind: 'loop',
        elementId: node.id,
        message: 'Process contains a very long chain of tasks of type [MANUAL_TASK, TASK, CALL_ACTIVITY]',
      };
    }
    const successors = this.#successorsOf(node);
    if (successors === undefined) {
      const message = 'The called process has no start event without a trigger';
      return { kind: 'noStartEvent', elementId: node.id, message };
    }
    this.#path.push({ node, successors: successors.values() });
    this.#onPath.add(node);
    return undefined;
  }

  #leave(node: FlowNode): void {
    this.#path.pop();
    this.#onPath.delete(node);
    this.#cleared.add(node);
  }

  /** Returns the nodes that a token visits next, or undefined if the node calls a process that has no none start event. */
  #successorsOf(node: FlowNode): readonly FlowNode[] | undefined {
    if (node.elementType === 'SUB_PROCESS') return [node.startEvent];
    if (node.elementType === 'CALL_ACTIVITY') {
      const called = node.processId.kind === 'static' ? this.processes.get(node.processId.text) : undefined;
      return called === undefined ? [] : optional(called.noneStartEvent);
    }
    if (node.outgoing.length > 0) return node.outgoing.map((flow) => flow.target);
    return targetsOf(node.flowScope);
  }

  #loopFrom(node: FlowNode): Finding {
    const nodes = this.#path.map((step) => step.node);
    const ids = [...nodes.slice(nodes.indexOf(node)), node].map(({ id }) => id);
    const message = `Processes are not allowed to contain a straight-through processing loop: ${ids.join(' > ')}`;
    return { kind: 'loop', elementId: node.id, message };
  }
}

function startsOf(process: ExecutableProcess): readonly FlowNode[] {
  return process.elements.filter(isStart).sort((a, b) => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0));
}

function isStart(element: ProcessElement): element is FlowNode {
  return STARTS.has(element.elementType);
}

function targetsOf(scope: FlowScope): readonly FlowNode[] {
  return scope.elementType === 'PROCESS' ? [] : scope.outgoing.map((flow) => flow.target);
}

function optional(event: StartEvent | undefined): readonly FlowNode[] | undefined {
  return event === undefined ? undefined : [event];
}
