/**
 * Finds the processor of an element by its BPMN type. For an event, the module of its type (such as end-event.ts) selects by
 * event definition.
 */
import type { DecisionTask, FeelScriptTask, JobTask, NativeUserTask, PublishMessageTask } from '@grevy/bpmn';
import { InvariantError } from '../failure.js';
import { adHocInnerInstance, adHocSubProcess } from './ad-hoc-sub-process.js';
import { boundaryEvent } from './boundary-event.js';
import { businessRuleTask } from './business-rule-task.js';
import { callActivity } from './call-activity.js';
import type {
  AnyContainerProcessor,
  ElementProcessor,
  ElementRegistry,
  ExecutableElement,
} from './element.js';
import { endEvent } from './end-event.js';
import { eventBasedGateway } from './event-based-gateway.js';
import { eventSubProcess } from './event-sub-process.js';
import { exclusiveGateway } from './exclusive-gateway.js';
import { inclusiveGateway } from './inclusive-gateway.js';
import { intermediateCatchEvent } from './intermediate-catch-event.js';
import { intermediateThrowEvent } from './intermediate-throw-event.js';
import { jobTask } from './job-task.js';
import { multiInstanceBody } from './multi-instance-body.js';
import { parallelGateway } from './parallel-gateway.js';
import { process } from './process.js';
import { receiveTask } from './receive-task.js';
import { scriptTask } from './script-task.js';
import { sendTask } from './send-task.js';
import { startEvent } from './start-event.js';
import { subProcess } from './sub-process.js';
import { task } from './task.js';
import { userTask } from './user-task.js';

function processorOf(element: ExecutableElement): ElementProcessor {
  switch (element.elementType) {
    case 'PROCESS':
    case 'SUB_PROCESS':
    case 'EVENT_SUB_PROCESS':
    case 'MULTI_INSTANCE_BODY':
    case 'AD_HOC_SUB_PROCESS':
    case 'AD_HOC_SUB_PROCESS_INNER_INSTANCE':
      return containerProcessorOf(element);
    case 'CALL_ACTIVITY':
      return callActivity;
    case 'START_EVENT':
      return startEvent;
    case 'INTERMEDIATE_CATCH_EVENT':
      return intermediateCatchEvent(element);
    case 'INTERMEDIATE_THROW_EVENT':
      return intermediateThrowEvent(element);
    case 'BOUNDARY_EVENT':
      return boundaryEvent;
    case 'END_EVENT':
      return endEvent(element);
    case 'TASK':
    case 'MANUAL_TASK':
      return task;
    case 'SERVICE_TASK':
    case 'USER_TASK':
    case 'SEND_TASK':
    case 'SCRIPT_TASK':
    case 'BUSINESS_RULE_TASK':
      return taskProcessorOf(element);
    case 'RECEIVE_TASK':
      return receiveTask;
    case 'EXCLUSIVE_GATEWAY':
      return exclusiveGateway;
    case 'INCLUSIVE_GATEWAY':
      return inclusiveGateway;
    case 'PARALLEL_GATEWAY':
      return parallelGateway;
    case 'EVENT_BASED_GATEWAY':
      return eventBasedGateway;
  }
}

function taskProcessorOf(
  element: JobTask | NativeUserTask | FeelScriptTask | DecisionTask | PublishMessageTask,
): ElementProcessor {
  switch (element.implementation) {
    case 'job':
      return jobTask;
    case 'native':
      return userTask;
    case 'script':
      return scriptTask;
    case 'calledDecision':
      return businessRuleTask;
    case 'publishMessage':
      if (element.publication !== undefined) return sendTask;
      // A definition that was deployed with the semantics of Zeebe 8.3 (level 1) cannot publish messages, so it fails here as it
      // does in that version (spec 10 §4.1).
      throw new InvariantError(
        `Expected '${element.id}' to have a task definition: zeebe:publishMessage cannot be executed`,
      );
  }
}

function containerProcessorOf(element: ExecutableElement): AnyContainerProcessor {
  switch (element.elementType) {
    case 'PROCESS':
      return process;
    case 'SUB_PROCESS':
      return subProcess;
    case 'EVENT_SUB_PROCESS':
      return eventSubProcess;
    case 'MULTI_INSTANCE_BODY':
      return multiInstanceBody;
    case 'AD_HOC_SUB_PROCESS':
      return adHocSubProcess;
    case 'AD_HOC_SUB_PROCESS_INNER_INSTANCE':
      return adHocInnerInstance;
    default:
      throw new InvariantError(`'${element.id}' of type ${element.elementType} has no children`);
  }
}

export const ELEMENTS: ElementRegistry = { processorOf, containerProcessorOf };
