/** Creates the executable element of a flow node. process.ts then connects the elements to each other. */
import type { XmlElement } from '@grevy/xml';
import {
  booleanOf,
  extensionOf,
  idOf,
  isEventSubProcess,
  isInterrupting,
  type BpmnDocument,
} from '../document/bpmn-document.js';
import { isMadeFor } from '../document/platform-version.js';
import { featureOf8_9, featureOf8_10 } from '../document/semantics.js';
import { isNativeUserTask } from '../document/user-task.js';
import type { BpmnElementType, BpmnEventType } from '../model/element-type.js';
import type {
  Activity,
  ActivityBase,
  AdHocInnerInstance,
  AdHocSubProcess,
  BoundaryEvent,
  EndEvent,
  EventBasedGateway,
  EventSubProcess,
  ExclusiveGateway,
  FlowNode,
  FlowNodeBase,
  FlowScope,
  InclusiveGateway,
  InnerActivity,
  IntermediateCatchEvent,
  IntermediateThrowEvent,
  MultiInstanceBody,
  ParallelGateway,
  StartEvent,
  SubProcess,
} from '../model/elements.js';
import type { Expression } from '../model/expression.js';
import { adHocParts } from './ad-hoc-sub-process.js';
import { bindingOf, decisionBindingOf, linkedResourcesOf } from './bindings.js';
import { BuildFailure, missingId } from './build-failure.js';
import type { Connections, Contents, Draft } from './draft.js';
import { EventDefinitions, type LinkThrow } from './event-definition.js';
import { executionListeners, listenersOfBody, NO_LISTENERS } from './execution-listeners.js';
import { jobDefinition, userTaskJobDefinition } from './job-definition.js';
import type { LoopCharacteristics } from '../model/loop-characteristics.js';
import type { ModelExpressions } from './model-expressions.js';
import { nativeUserTaskDefinition } from './user-task.js';
import { variableMapping } from './variable-mapping.js';

const KEY_IN_ACTIVITY_SCOPE = featureOf8_9('correlation keys of boundary events that see input mappings');
const CALLED_BUSINESS_IDS = featureOf8_10('business ids on call activities');

/** The variable mappings that an element applies. Any other mappings are accepted but ignored (spec 10 §4). */
type Mappings = 'none' | 'output' | 'both';

/** The properties of a flow node that depend on its position in the model. */
export interface Place {
  readonly scope: FlowScope;
  readonly elementIndex: number;
  readonly connections: Connections;
}

export class FlowNodeFactory {
  readonly #events: EventDefinitions;

  constructor(
    private readonly document: BpmnDocument,
    private readonly expressions: ModelExpressions,
  ) {
    this.#events = new EventDefinitions(document, expressions);
  }

  startEvent(xml: XmlElement, place: Place): StartEvent {
    const event = this.#events.caughtBy(xml);
    const base = this.#base(xml, place, 'START_EVENT', 'output', event.type);
    return { ...base, event, interrupting: isInterrupting(xml) };
  }

  intermediateCatchEvent(
    xml: XmlElement,
    place: Place,
    isBehindEventBasedGateway: boolean,
  ): IntermediateCatchEvent {
    const event = this.#events.caughtBy(xml);
    const mappings = event.type === 'LINK' || isBehindEventBasedGateway ? 'output' : 'both';
    const base = this.#base(xml, place, 'INTERMEDIATE_CATCH_EVENT', mappings, event.type);
    return { ...base, event, isBehindEventBasedGateway, catchEvents: place.connections.catchEvents };
  }

  /**
   * Creates an intermediate throw event. A link event starts as a none event, because its target is resolved only after all
   * events exist.
   */
  intermediateThrowEvent(
    xml: XmlElement,
    place: Place,
  ): { readonly node: Draft<IntermediateThrowEvent>; readonly link: LinkThrow | undefined } {
    const event = this.#events.thrownByIntermediateEvent(xml);
    const base = this.#base(xml, place, 'INTERMEDIATE_THROW_EVENT', throwMappings(event), event.type);
    if (event.type === 'LINK') return { node: { ...base, event: { type: 'NONE' } }, link: event };
    return { node: { ...base, event }, link: undefined };
  }

  boundaryEvent(xml: XmlElement, place: Place, attachedTo: Activity): BoundaryEvent {
    const event = this.#events.caughtBy(xml);
    const base = this.#base(xml, place, 'BOUNDARY_EVENT', 'output', event.type);
    const correlatesInActivityScope =
      event.type === 'MESSAGE' &&
      isMadeFor(this.document, '8.10') &&
      this.document.semantics.enables(KEY_IN_ACTIVITY_SCOPE);
    return { ...base, event, interrupting: isInterrupting(xml), attachedTo, correlatesInActivityScope };
  }

  endEvent(xml: XmlElement, place: Place): EndEvent {
    const event = this.#events.thrownByEndEvent(xml);
    return { ...this.#base(xml, place, 'END_EVENT', throwMappings(event), event.type), event };
  }

  exclusiveGateway(xml: XmlElement, place: Place): Draft<ExclusiveGateway> {
    return { ...this.#base(xml, place, 'EXCLUSIVE_GATEWAY', 'none'), defaultFlow: undefined };
  }

  inclusiveGateway(xml: XmlElement, place: Place): Draft<InclusiveGateway> {
    return {
      ...this.#base(xml, place, 'INCLUSIVE_GATEWAY', 'none'),
      defaultFlow: undefined,
      join: undefined,
    };
  }

  parallelGateway(xml: XmlElement, place: Place): ParallelGateway {
    return this.#base(xml, place, 'PARALLEL_GATEWAY', 'none');
  }

  eventBasedGateway(
    xml: XmlElement,
    place: Place,
    catchEvents: readonly IntermediateCatchEvent[],
  ): EventBasedGateway {
    return { ...this.#base(xml, place, 'EVENT_BASED_GATEWAY', 'none'), catchEvents };
  }

  /** Creates an activity that is not a sub-process. */
  task(xml: XmlElement, place: Place): Exclude<InnerActivity, SubProcess> {
    switch (xml.localName) {
      case 'task':
        return this.#activity(xml, place, 'TASK', 'none');
      case 'manualTask':
        return this.#activity(xml, place, 'MANUAL_TASK', 'none');
      case 'serviceTask':
        return this.#jobTask(xml, place, 'SERVICE_TASK');
      case 'userTask': {
        const { semantics } = this.document;
        if (isNativeUserTask(xml) && semantics.enablesNativeUserTask()) {
          const task = nativeUserTaskDefinition(xml, this.expressions, semantics);
          return { ...this.#activity(xml, place, 'USER_TASK', 'both'), implementation: 'native', task };
        }
        const job = userTaskJobDefinition(xml, this.expressions, semantics);
        return { ...this.#activity(xml, place, 'USER_TASK', 'both'), implementation: 'job', job };
      }
      case 'sendTask':
        if (hasTaskDefinition(xml)) return this.#jobTask(xml, place, 'SEND_TASK');
        return {
          ...this.#activity(xml, place, 'SEND_TASK', 'both'),
          implementation: 'publishMessage',
          publication: this.#events.publication(xml, xml),
        };
      case 'scriptTask':
        return hasTaskDefinition(xml)
          ? this.#jobTask(xml, place, 'SCRIPT_TASK')
          : this.#scriptTask(xml, place);
      case 'businessRuleTask':
        if (hasTaskDefinition(xml)) return this.#jobTask(xml, place, 'BUSINESS_RULE_TASK');
        return this.#decisionTask(xml, place);
      case 'receiveTask': {
        const message = this.#events.message(xml);
        return { ...this.#activity(xml, place, 'RECEIVE_TASK', 'both', 'MESSAGE'), message };
      }
      case 'callActivity':
        return this.#callActivity(xml, place);
      default:
        throw new BuildFailure(`Elements of type '${xml.localName}' cannot be executed`, xml);
    }
  }

  #jobTask<Type extends BpmnElementType>(
    xml: XmlElement,
    place: Place,
    type: Type,
  ): ActivityBase<Type> & { implementation: 'job'; job: ReturnType<typeof jobDefinition> } {
    const linkedResources = linkedResourcesOf(xml, this.document.semantics);
    const job = { ...jobDefinition(xml, this.expressions, this.document.semantics), linkedResources };
    return { ...this.#activity(xml, place, type, 'both'), implementation: 'job', job };
  }

  #scriptTask(xml: XmlElement, place: Place): Exclude<InnerActivity, SubProcess> {
    const script = extensionOf(xml, 'script');
    return {
      ...this.#activity(xml, place, 'SCRIPT_TASK', 'both'),
      implementation: 'script',
      script: {
        expression: this.expressions.feel(script?.attribute('expression') ?? ''),
        resultVariable: script?.attribute('resultVariable') ?? '',
      },
    };
  }

  #decisionTask(xml: XmlElement, place: Place): Exclude<InnerActivity, SubProcess> {
    const decision = extensionOf(xml, 'calledDecision');
    return {
      ...this.#activity(xml, place, 'BUSINESS_RULE_TASK', 'both'),
      implementation: 'calledDecision',
      calledDecision: {
        decisionId: this.expressions.attribute(decision, 'decisionId'),
        binding: decisionBindingOf(decision, this.document.semantics, this.expressions),
        resultVariable: decision?.attribute('resultVariable') ?? '',
      },
    };
  }

  #callActivity(xml: XmlElement, place: Place): Exclude<InnerActivity, SubProcess> {
    const called = extensionOf(xml, 'calledElement');
    const propagates = (attribute: string): boolean =>
      called === undefined || booleanOf(called, attribute, true);
    return {
      ...this.#activity(xml, place, 'CALL_ACTIVITY', 'both'),
      processId: this.expressions.attribute(called, 'processId'),
      binding: bindingOf(called, this.document.semantics),
      businessId: this.#businessIdOf(called),
      propagateAllChildVariables: propagates('propagateAllChildVariables'),
      propagateAllParentVariables: propagates('propagateAllParentVariables'),
      callActivityIndex: this.document.callActivityIndexOf(xml),
    };
  }

  /**
   * Reads the `businessId` attribute of a called element. An empty attribute is significant: it stops the called instance from
   * inheriting the id.
   */
  #businessIdOf(called: XmlElement | undefined): Expression | undefined {
    const text = called?.attributes.find(({ name }) => name === 'businessId')?.value;
    const isGiven = text !== undefined && this.document.semantics.enables(CALLED_BUSINESS_IDS);
    return isGiven ? this.expressions.read(text) : undefined;
  }

  subProcess(xml: XmlElement, place: Place, contents: Contents): SubProcess | EventSubProcess {
    const type = isEventSubProcess(xml) ? 'EVENT_SUB_PROCESS' : 'SUB_PROCESS';
    const container = {
      startEvents: contents.startEvents,
      eventSubProcesses: contents.eventSubProcesses,
      get noneStartEvent() {
        return contents.noneStartEvent;
      },
      get startEvent() {
        return contents.startEvent;
      },
    };
    if (type === 'SUB_PROCESS') return Object.assign(container, this.#activity(xml, place, type, 'both'));
    const { catchEvents } = place.connections;
    return Object.assign(container, this.#base(xml, place, type, 'both'), { catchEvents });
  }

  /**
   * Creates an ad-hoc sub-process. The callback `inner` returns its inner instance, and is not called before this method returns.
   */
  adHocSubProcess(
    xml: XmlElement,
    place: Place,
    { eventSubProcesses }: Contents,
    activatableElements: ReadonlyMap<string, FlowNode>,
    inner: () => AdHocInnerInstance,
  ): AdHocSubProcess {
    const container = {
      eventSubProcesses,
      activatableElements,
      get innerInstance() {
        return inner();
      },
    };
    const activity = this.#activity(xml, place, 'AD_HOC_SUB_PROCESS', 'both');
    return Object.assign(container, activity, adHocParts(xml, this.expressions, this.document));
  }

  /**
   * Creates the inner instance element of an ad-hoc sub-process.
   * @param xml the XML element of the ad-hoc sub-process
   */
  adHocInnerInstance(xml: XmlElement, place: Place): AdHocInnerInstance {
    const base = this.#base(xml, place, 'AD_HOC_SUB_PROCESS_INNER_INSTANCE', 'none');
    return { ...base, id: `${base.id}#innerInstance`, listeners: NO_LISTENERS, compensations: [] };
  }

  /**
   * Creates the body of a multi-instance activity. The callback `inner` returns the inner activity, and is not called before this
   * method returns.
   */
  multiInstanceBody(
    xml: XmlElement,
    place: Place,
    loop: LoopCharacteristics,
    inner: () => InnerActivity,
  ): MultiInstanceBody {
    const body = {
      loop,
      get innerActivity() {
        return inner();
      },
    };
    return Object.assign(body, this.#activity(xml, place, 'MULTI_INSTANCE_BODY', 'none'));
  }

  #activity<Type extends BpmnElementType>(
    xml: XmlElement,
    place: Place,
    elementType: Type,
    mappings: Mappings,
    eventType: BpmnEventType = 'UNSPECIFIED',
  ): ActivityBase<Type> {
    const { boundaryEvents, catchEvents, compensations } = place.connections;
    return {
      ...this.#base(xml, place, elementType, mappings, eventType),
      boundaryEvents,
      catchEvents,
      compensations,
    };
  }

  #base<Type extends BpmnElementType>(
    xml: XmlElement,
    place: Place,
    elementType: Type,
    mappings: Mappings,
    eventType: BpmnEventType = 'UNSPECIFIED',
  ): FlowNodeBase<Type> {
    const id = idOf(xml);
    if (id === undefined) throw missingId(xml);
    const { expressions } = this;
    return {
      id,
      elementType,
      eventType,
      elementIndex: place.elementIndex,
      flowScope: place.scope,
      incoming: place.connections.incoming,
      outgoing: place.connections.outgoing,
      inputMappings:
        mappings === 'both' ? variableMapping(xml, 'input', expressions, this.document) : undefined,
      outputMappings:
        mappings === 'none' ? undefined : variableMapping(xml, 'output', expressions, this.document),
      listeners:
        elementType === 'MULTI_INSTANCE_BODY'
          ? listenersOfBody(xml, this.document.semantics, this.expressions)
          : executionListeners(xml, this.document.semantics, this.expressions),
    };
  }
}

function hasTaskDefinition(xml: XmlElement): boolean {
  return extensionOf(xml, 'taskDefinition') !== undefined;
}

function throwMappings(event: IntermediateThrowEvent['event'] | EndEvent['event'] | LinkThrow): Mappings {
  switch (event.type) {
    case 'SIGNAL':
      return 'both';
    case 'MESSAGE':
      return (event.job ?? event.publication) === undefined ? 'output' : 'both';
    case 'ERROR':
    case 'TERMINATE':
    case 'COMPENSATION':
      return 'none';
    case 'NONE':
    case 'LINK':
    case 'ESCALATION':
      return 'output';
  }
}

/** Whether the node is an activity, and so can have boundary events. */
export function isActivity(node: FlowNode): node is Activity {
  return 'boundaryEvents' in node;
}
