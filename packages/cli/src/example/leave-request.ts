/** An example for the task list: a request with a start form, and a user task in which a manager decides on it. */
import { APPROVAL_FIELDS, formFile } from './form-file.js';

const PROCESS = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="leave" targetNamespace="http://bpmn.io/schema/bpmn" modeler:executionPlatform="Camunda Cloud" modeler:executionPlatformVersion="8.9.0">
  <bpmn:process id="leave-request" name="Leave request" isExecutable="true">
    <bpmn:startEvent id="requested" name="Leave requested">
      <bpmn:extensionElements>
        <zeebe:formDefinition formId="leave-start" />
      </bpmn:extensionElements>
      <bpmn:outgoing>to-decide</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:sequenceFlow id="to-decide" sourceRef="requested" targetRef="decide" />
    <bpmn:userTask id="decide" name="Decide on the request">
      <bpmn:documentation>Check the team calendar before you approve.</bpmn:documentation>
      <bpmn:extensionElements>
        <zeebe:userTask />
        <zeebe:formDefinition formId="leave-decide" />
        <zeebe:assignmentDefinition candidateGroups="managers" />
        <zeebe:taskSchedule dueDate="=now() + duration(&#34;P2D&#34;)" />
        <zeebe:ioMapping>
          <zeebe:input source="=employee + &#34;, &#34; + string(days) + &#34; days&#34;" target="taskContextDisplayName" />
        </zeebe:ioMapping>
      </bpmn:extensionElements>
      <bpmn:incoming>to-decide</bpmn:incoming>
      <bpmn:outgoing>to-decided</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:sequenceFlow id="to-decided" sourceRef="decide" targetRef="decided" />
    <bpmn:endEvent id="decided" name="Request decided">
      <bpmn:incoming>to-decided</bpmn:incoming>
    </bpmn:endEvent>
  </bpmn:process>
  <bpmndi:BPMNDiagram id="diagram">
    <bpmndi:BPMNPlane id="plane" bpmnElement="leave-request">
      <bpmndi:BPMNShape id="requested-shape" bpmnElement="requested">
        <dc:Bounds x="152" y="102" width="36" height="36" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="decide-shape" bpmnElement="decide">
        <dc:Bounds x="250" y="80" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="decided-shape" bpmnElement="decided">
        <dc:Bounds x="412" y="102" width="36" height="36" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNEdge id="to-decide-edge" bpmnElement="to-decide">
        <di:waypoint x="188" y="120" /><di:waypoint x="250" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-decided-edge" bpmnElement="to-decided">
        <di:waypoint x="350" y="120" /><di:waypoint x="412" y="120" />
      </bpmndi:BPMNEdge>
    </bpmndi:BPMNPlane>
  </bpmndi:BPMNDiagram>
</bpmn:definitions>
`;

const required = { required: true };

/** The contents of the example's files, by file name. */
export const LEAVE_REQUEST_FILES: Readonly<Record<string, string>> = {
  'leave-request.bpmn': PROCESS,
  'leave-start.form': formFile('leave-start', [
    { id: 'employee', type: 'textfield', key: 'employee', label: 'Your name', validate: required },
    {
      id: 'firstDay',
      type: 'datetime',
      subtype: 'date',
      key: 'firstDay',
      dateLabel: 'First day',
      validate: required,
    },
    {
      id: 'days',
      type: 'number',
      key: 'days',
      label: 'Days',
      decimalDigits: 0,
      validate: { ...required, min: 1 },
    },
  ]),
  'leave-decide.form': formFile('leave-decide', [
    {
      id: 'request',
      type: 'text',
      text: '{{employee}} asks for **{{days}} days** of leave from {{firstDay}}.',
    },
    ...APPROVAL_FIELDS,
  ]),
};
