/**
 * Assigns the design-time rules to elements (spec 10 §7.4). Rules for general element types come before those for concrete types,
 * and an element's violations are reported in that order.
 */
import { ACTIVITIES, FLOW_ELEMENTS, FLOW_NODES, SUB_PROCESSES } from '../../document/element-kinds.js';
import type { RuleTable } from '../rule.js';
import { activityRule } from './activity.js';
import { adHocSubProcessRule } from './ad-hoc-sub-process.js';
import { bindingRule, linkedResourceRule, versionTagRule } from './bindings.js';
import { boundaryEventRule } from './boundary-event.js';
import * as compensation from './compensation.js';
import { defaultFlowRule } from './default-flow.js';
import { definitionsRule } from './definitions.js';
import { endEventRule } from './end-event.js';
import { escalationRule } from './escalation.js';
import { eventBasedGatewayRule } from './event-based-gateway.js';
import * as definition from './event-definitions.js';
import { executionListenerRule, executionListenersRule } from './execution-listeners.js';
import * as attributes from './extension-attributes.js';
import { flowElementRule } from './flow-element.js';
import { flowNodeRule } from './flow-node.js';
import { flowScopeRule } from './flow-scope.js';
import { intermediateCatchEventRule } from './intermediate-catch-event.js';
import { jobPriorityRule } from './job-priority.js';
import { messageThrowEventRule, sendTaskRule } from './message-throw.js';
import { messageRule } from './message.js';
import { processRule } from './process.js';
import { receiveTaskRule } from './receive-task.js';
import * as required from './required-extensions.js';
import { sequenceFlowRule } from './sequence-flow.js';
import { signalRule } from './signal.js';
import { startEventRule } from './start-event.js';
import { subProcessRule } from './sub-process.js';
import * as userTask from './user-task.js';

export const DESIGN_RULES: RuleTable = {
  bpmn: [
    [['definitions'], definitionsRule],
    [FLOW_ELEMENTS, flowElementRule],
    [FLOW_NODES, flowNodeRule],
    [FLOW_NODES, required.singleExtensionsRule],
    [ACTIVITIES, activityRule],
    [ACTIVITIES, compensation.compensationHandlerRule],
    [['process'], processRule],
    [['process'], versionTagRule],
    [['process', ...SUB_PROCESSES], flowScopeRule],
    [['subProcess', 'transaction'], subProcessRule],
    [['adHocSubProcess'], adHocSubProcessRule],
    [['startEvent'], startEventRule],
    [['startEvent'], compensation.compensationStartRule],
    [['boundaryEvent'], boundaryEventRule],
    [['boundaryEvent'], compensation.compensationBoundaryEventRule],
    [['endEvent'], endEventRule],
    [['intermediateCatchEvent'], intermediateCatchEventRule],
    [['intermediateThrowEvent', 'endEvent'], messageThrowEventRule],
    [['cancelEventDefinition'], definition.unsupportedDefinitionRule],
    [['conditionalEventDefinition'], definition.conditionalDefinitionRule],
    [['compensateEventDefinition'], compensation.compensationDefinitionRule],
    [['timerEventDefinition'], definition.timerDefinitionRule],
    [['messageEventDefinition'], definition.messageDefinitionRule],
    [['signalEventDefinition'], definition.signalDefinitionRule],
    [['linkEventDefinition'], definition.linkDefinitionRule],
    [['errorEventDefinition'], definition.errorDefinitionRule],
    [['escalationEventDefinition'], definition.escalationDefinitionRule],
    [['message'], messageRule],
    [['signal'], signalRule],
    [['escalation'], escalationRule],
    [['receiveTask'], receiveTaskRule],
    [['exclusiveGateway', 'inclusiveGateway'], defaultFlowRule],
    [['sequenceFlow'], sequenceFlowRule],
    [['eventBasedGateway'], eventBasedGatewayRule],
    [['serviceTask'], required.serviceTaskRule],
    [['sendTask'], sendTaskRule],
    [['callActivity'], required.callActivityRule],
    [['multiInstanceLoopCharacteristics'], required.multiInstanceRule],
    [['businessRuleTask'], required.businessRuleTaskRule],
    [['scriptTask'], required.scriptTaskRule],
  ],
  zeebe: [
    [['taskDefinition'], attributes.taskDefinitionRule],
    [['jobPriorityDefinition'], jobPriorityRule],
    [['executionListeners'], executionListenersRule],
    [['executionListener'], executionListenerRule],
    [['calledElement'], attributes.calledElementRule],
    [['subscription', 'publishMessage'], attributes.correlationKeyRule],
    [['calledDecision'], attributes.calledDecisionRule],
    [['script'], attributes.scriptRule],
    [['loopCharacteristics'], attributes.loopCharacteristicsRule],
    [['formDefinition'], userTask.formDefinitionRule],
    [['priorityDefinition'], userTask.priorityRule],
    [['taskListeners'], userTask.taskListenersRule],
    [['taskListener'], userTask.taskListenerRule],
    [['calledElement', 'calledDecision', 'formDefinition'], bindingRule],
    [['linkedResource'], linkedResourceRule],
    [['userTaskForm'], attributes.userTaskFormRule],
  ],
};
