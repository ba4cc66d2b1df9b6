/** The BPMN XML of the manual's first example process, in the form in which Camunda Modeler saves it. */
export const ORDER_PROCESS = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="orders" targetNamespace="http://bpmn.io/schema/bpmn" modeler:executionPlatform="Camunda Cloud" modeler:executionPlatformVersion="8.3.0">
  <bpmn:process id="order" name="Order" isExecutable="true">
    <bpmn:startEvent id="received" name="Order received">
      <bpmn:outgoing>to-charge</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:sequenceFlow id="to-charge" sourceRef="received" targetRef="charge" />
    <bpmn:serviceTask id="charge" name="Charge the card">
      <bpmn:extensionElements>
        <zeebe:taskDefinition type="charge-card" />
      </bpmn:extensionElements>
      <bpmn:incoming>to-charge</bpmn:incoming>
      <bpmn:outgoing>to-size</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:sequenceFlow id="to-size" sourceRef="charge" targetRef="size" />
    <bpmn:exclusiveGateway id="size" name="Large order?" default="small">
      <bpmn:incoming>to-size</bpmn:incoming>
      <bpmn:outgoing>small</bpmn:outgoing>
      <bpmn:outgoing>large</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:sequenceFlow id="small" name="no" sourceRef="size" targetRef="shipped" />
    <bpmn:sequenceFlow id="large" name="yes" sourceRef="size" targetRef="check">
      <bpmn:conditionExpression>= total &gt; 100</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:userTask id="check" name="Check the order">
      <bpmn:incoming>large</bpmn:incoming>
      <bpmn:outgoing>checked</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:sequenceFlow id="checked" sourceRef="check" targetRef="shipped" />
    <bpmn:endEvent id="shipped" name="Order shipped">
      <bpmn:incoming>small</bpmn:incoming>
      <bpmn:incoming>checked</bpmn:incoming>
    </bpmn:endEvent>
  </bpmn:process>
  <bpmndi:BPMNDiagram id="diagram">
    <bpmndi:BPMNPlane id="plane" bpmnElement="order">
      <bpmndi:BPMNShape id="received-shape" bpmnElement="received">
        <dc:Bounds x="152" y="102" width="36" height="36" />
        <bpmndi:BPMNLabel><dc:Bounds x="132" y="145" width="76" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="charge-shape" bpmnElement="charge">
        <dc:Bounds x="240" y="80" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="size-shape" bpmnElement="size" isMarkerVisible="true">
        <dc:Bounds x="395" y="95" width="50" height="50" />
        <bpmndi:BPMNLabel><dc:Bounds x="380" y="71" width="80" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="check-shape" bpmnElement="check">
        <dc:Bounds x="500" y="190" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="shipped-shape" bpmnElement="shipped">
        <dc:Bounds x="662" y="102" width="36" height="36" />
        <bpmndi:BPMNLabel><dc:Bounds x="636" y="78" width="88" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNEdge id="to-charge-edge" bpmnElement="to-charge">
        <di:waypoint x="188" y="120" /><di:waypoint x="240" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-size-edge" bpmnElement="to-size">
        <di:waypoint x="340" y="120" /><di:waypoint x="395" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="small-edge" bpmnElement="small">
        <di:waypoint x="445" y="120" /><di:waypoint x="662" y="120" />
        <bpmndi:BPMNLabel><dc:Bounds x="545" y="102" width="20" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="large-edge" bpmnElement="large">
        <di:waypoint x="420" y="145" /><di:waypoint x="420" y="230" /><di:waypoint x="500" y="230" />
        <bpmndi:BPMNLabel><dc:Bounds x="425" y="185" width="24" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="checked-edge" bpmnElement="checked">
        <di:waypoint x="600" y="230" /><di:waypoint x="680" y="230" /><di:waypoint x="680" y="138" />
      </bpmndi:BPMNEdge>
    </bpmndi:BPMNPlane>
  </bpmndi:BPMNDiagram>
</bpmn:definitions>
`;

/** The text that `grevy example` prints. It declares no encoding, because the shell chooses one: `>` in Windows PowerShell writes UTF-16. */
export const PRINTED_ORDER_PROCESS = ORDER_PROCESS.replace(' encoding="UTF-8"', '');
