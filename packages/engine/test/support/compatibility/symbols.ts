// The symbols of BPMN 2.0, what 8.3 does with each (spec 10 §8), and which evidence shows that the engine does the same.
import type { RunElement } from './evidence.js';

/** How a transcript shows it. */
export type Proof =
  /** It runs such an element. */
  | { readonly kind: 'run'; readonly matches: (element: RunElement) => boolean }
  /** It deploys this file: `<transcript>#<file>`. */
  | { readonly kind: 'accepted' | 'refused'; readonly file: string };

export interface SymbolRow {
  readonly symbol: string;
  /** What 8.3 does with it, in the words of the page. */
  readonly behaviour: string;
  readonly proof: Proof;
}

export interface SymbolGroup {
  readonly title: string;
  readonly rows: readonly SymbolRow[];
}

type ElementType = RunElement['elementType'];

function runs(elementType: ElementType, isOne: (element: RunElement) => boolean = () => true): Proof {
  return { kind: 'run', matches: (element) => element.elementType === elementType && isOne(element) };
}

const isImplementedBy = (implementation: string) => (element: RunElement) =>
  'implementation' in element && element.implementation === implementation;

const accepted = (file: string): Proof => ({ kind: 'accepted', file: `elements/${file}.bpmn` });
const refused = (file: string): Proof => ({ kind: 'refused', file: `elements/${file}.bpmn` });

const IGNORED = accepted('process/ignored-symbols#everything');

const executed = (symbol: string, proof: Proof, how = 'executed'): SymbolRow => ({
  symbol,
  behaviour: how,
  proof,
});
const ignored = (symbol: string, how = 'accepted, ignored'): SymbolRow => ({
  symbol,
  behaviour: how,
  proof: IGNORED,
});
const rejected = (symbol: string, file: string): SymbolRow => ({
  symbol,
  behaviour: 'rejected',
  proof: refused(file),
});

export const GROUPS: readonly SymbolGroup[] = [
  {
    title: 'Participants, data, artifacts',
    rows: [
      ignored('collaboration, pool, lane set, lane, message flow'),
      executed('several processes in a file', IGNORED, 'each executable process is deployed'),
      ignored('text annotation, group, association'),
      ignored('data object, data store and their references, properties, ioSpecification'),
      ignored('documentation, extension elements of other namespaces, diagrams'),
    ],
  },
  {
    title: 'Activities',
    rows: [
      executed('undefined task', runs('TASK'), 'executed, and completes at once'),
      executed('manual task', runs('MANUAL_TASK'), 'executed, and completes at once'),
      executed('service task', runs('SERVICE_TASK'), 'executed by a job'),
      executed('send task', runs('SEND_TASK', isImplementedBy('job')), 'executed by a job'),
      executed(
        'send task with `zeebe:publishMessage`',
        runs('SEND_TASK', isImplementedBy('publishMessage')),
        'the engine publishes the message',
      ),
      executed('receive task', runs('RECEIVE_TASK')),
      executed(
        'user task with `zeebe:userTask`',
        runs('USER_TASK', isImplementedBy('native')),
        'managed by the engine without a job, and may have task listeners',
      ),
      executed(
        'user task without `zeebe:userTask`',
        runs('USER_TASK', isImplementedBy('job')),
        'executed by a job of type `io.camunda.zeebe:userTask`',
      ),
      executed('script task with a FEEL script', runs('SCRIPT_TASK', isImplementedBy('script'))),
      executed(
        'script task with a task definition',
        runs('SCRIPT_TASK', isImplementedBy('job')),
        'executed by a job',
      ),
      executed(
        'business rule task with a called decision',
        runs('BUSINESS_RULE_TASK', isImplementedBy('calledDecision')),
      ),
      executed(
        'business rule task with a task definition',
        runs('BUSINESS_RULE_TASK', isImplementedBy('job')),
        'executed by a job',
      ),
      executed('call activity', runs('CALL_ACTIVITY')),
      executed('embedded sub-process', runs('SUB_PROCESS')),
      executed('event sub-process', runs('EVENT_SUB_PROCESS')),
      rejected('transaction sub-process', 'sub-process/refused#transaction'),
      executed('ad-hoc sub-process', runs('AD_HOC_SUB_PROCESS', isImplementedBy('model'))),
      executed(
        'ad-hoc sub-process with a task definition',
        runs('AD_HOC_SUB_PROCESS', isImplementedBy('job')),
        'a job worker chooses the elements to activate',
      ),
      executed(
        'parallel multi-instance marker',
        runs('MULTI_INSTANCE_BODY', (body) => !isSequential(body)),
      ),
      executed('sequential multi-instance marker', runs('MULTI_INSTANCE_BODY', isSequential)),
      ignored('standard loop marker', 'accepted, but the activity runs only once'),
      executed(
        'compensation marker',
        runs('SERVICE_TASK', (task) => 'compensations' in task && task.compensations.length > 0),
      ),
    ],
  },
  {
    title: 'Gateways and flows',
    rows: [
      executed('exclusive gateway, fork and merge', runs('EXCLUSIVE_GATEWAY')),
      executed('parallel gateway, fork and join', runs('PARALLEL_GATEWAY')),
      executed('inclusive gateway, fork', runs('INCLUSIVE_GATEWAY')),
      executed(
        'inclusive gateway, join',
        runs('INCLUSIVE_GATEWAY', (gateway) => 'join' in gateway && gateway.join !== undefined),
      ),
      executed('event-based gateway with message, timer and signal events', runs('EVENT_BASED_GATEWAY')),
      rejected('event-based gateway with a receive task', 'event-based-gateway/refused#receive-task'),
      rejected('complex gateway', 'inclusive-gateway/refused#complex-gateway'),
      executed(
        'sequence flow, default flow, conditional flow at a gateway',
        runs('EXCLUSIVE_GATEWAY', hasDefault),
      ),
      rejected(
        'conditional flow at an activity or event',
        'inclusive-gateway/refused#conditional-flow-at-a-task',
      ),
      ignored('default flow at an activity', 'accepted, but all outgoing flows are taken'),
      executed(
        'uncontrolled fork (several outgoing flows without a gateway)',
        runs('START_EVENT', (element) => 'outgoing' in element && element.outgoing.length > 1),
        'executed, all flows are taken',
      ),
      executed(
        'uncontrolled merge (several incoming flows without a gateway)',
        runs('END_EVENT', (element) => 'incoming' in element && element.incoming.length > 1),
        'the element runs once for each token that arrives',
      ),
    ],
  },
];

function isSequential(body: RunElement): boolean {
  return body.elementType === 'MULTI_INSTANCE_BODY' && body.loop.isSequential;
}

function hasDefault(gateway: RunElement): boolean {
  return gateway.elementType === 'EXCLUSIVE_GATEWAY' && gateway.defaultFlow !== undefined;
}
