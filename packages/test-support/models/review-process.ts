// One native user task: what the calls on user tasks need.

/** The task `review` is offered to the group `sales`; the job type of its `completing` listener is the id of the process. */
export function reviewProcess(id: string, { hasListener = true, formId = '' } = {}): string {
  const listener = `<zeebe:taskListener eventType="completing" type="${id}" />`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="definitions" targetNamespace="http://grevy.test">
  <bpmn:process id="${id}" isExecutable="true">
    <bpmn:startEvent id="received" />
    <bpmn:sequenceFlow id="f1" sourceRef="received" targetRef="review" />
    <bpmn:userTask id="review" name="Review">
      <bpmn:extensionElements>
        <zeebe:userTask />
        ${formId === '' ? '' : `<zeebe:formDefinition formId="${formId}" />`}
        <zeebe:assignmentDefinition candidateGroups="sales" />
        ${hasListener ? `<zeebe:taskListeners>${listener}</zeebe:taskListeners>` : ''}
      </bpmn:extensionElements>
    </bpmn:userTask>
  </bpmn:process>
</bpmn:definitions>`;
}
