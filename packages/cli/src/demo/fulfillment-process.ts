/** The BPMN XML of the demo's process, in the form in which Camunda Modeler saves it. */

export const PROCESS_ID = 'order-fulfillment';

export const FULFILLMENT_PROCESS = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="demo" targetNamespace="http://bpmn.io/schema/bpmn" modeler:executionPlatform="Camunda Cloud" modeler:executionPlatformVersion="8.9.0">
  <bpmn:message id="payment" name="payment-received">
    <bpmn:extensionElements>
      <zeebe:subscription correlationKey="=orderId" />
    </bpmn:extensionElements>
  </bpmn:message>
  <bpmn:process id="${PROCESS_ID}" name="Order fulfillment" isExecutable="true">
    <bpmn:startEvent id="received" name="Order received">
      <bpmn:extensionElements>
        <zeebe:formDefinition formId="place-order" />
      </bpmn:extensionElements>
      <bpmn:outgoing>to-assess-risk</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:businessRuleTask id="assess-risk" name="Assess the risk">
      <bpmn:extensionElements>
        <zeebe:calledDecision decisionId="order-risk" resultVariable="risk" />
      </bpmn:extensionElements>
      <bpmn:incoming>to-assess-risk</bpmn:incoming>
      <bpmn:outgoing>to-is-risky</bpmn:outgoing>
    </bpmn:businessRuleTask>
    <bpmn:exclusiveGateway id="is-risky" name="High risk?" default="low-risk">
      <bpmn:incoming>to-is-risky</bpmn:incoming>
      <bpmn:outgoing>low-risk</bpmn:outgoing>
      <bpmn:outgoing>high-risk</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:userTask id="review" name="Review the order">
      <bpmn:extensionElements>
        <zeebe:userTask />
        <zeebe:formDefinition formId="review-order" />
        <zeebe:taskSchedule dueDate="=now() + duration(&#34;P1D&#34;)" />
      </bpmn:extensionElements>
      <bpmn:incoming>high-risk</bpmn:incoming>
      <bpmn:outgoing>to-is-approved</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:exclusiveGateway id="is-approved" name="Approved?" default="not-approved">
      <bpmn:incoming>to-is-approved</bpmn:incoming>
      <bpmn:outgoing>approved</bpmn:outgoing>
      <bpmn:outgoing>not-approved</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="rejected" name="Order rejected">
      <bpmn:incoming>not-approved</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:exclusiveGateway id="accepted">
      <bpmn:incoming>low-risk</bpmn:incoming>
      <bpmn:incoming>approved</bpmn:incoming>
      <bpmn:outgoing>to-send-invoice</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:serviceTask id="send-invoice" name="Send the invoice">
      <bpmn:extensionElements>
        <zeebe:taskDefinition type="send-invoice" />
      </bpmn:extensionElements>
      <bpmn:incoming>to-send-invoice</bpmn:incoming>
      <bpmn:outgoing>to-await-payment</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:receiveTask id="await-payment" name="Wait for the payment" messageRef="payment">
      <bpmn:incoming>to-await-payment</bpmn:incoming>
      <bpmn:outgoing>to-ship</bpmn:outgoing>
    </bpmn:receiveTask>
    <bpmn:boundaryEvent id="overdue" name="2 days" attachedToRef="await-payment">
      <bpmn:outgoing>to-expired</bpmn:outgoing>
      <bpmn:timerEventDefinition id="overdue-timer"><bpmn:timeDuration>P2D</bpmn:timeDuration></bpmn:timerEventDefinition>
    </bpmn:boundaryEvent>
    <bpmn:endEvent id="expired" name="Order expired">
      <bpmn:incoming>to-expired</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:serviceTask id="ship" name="Ship the parcel">
      <bpmn:extensionElements>
        <zeebe:taskDefinition type="ship-parcel" />
      </bpmn:extensionElements>
      <bpmn:incoming>to-ship</bpmn:incoming>
      <bpmn:outgoing>to-shipped</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:endEvent id="shipped" name="Order shipped">
      <bpmn:incoming>to-shipped</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="to-assess-risk" sourceRef="received" targetRef="assess-risk" />
    <bpmn:sequenceFlow id="to-is-risky" sourceRef="assess-risk" targetRef="is-risky" />
    <bpmn:sequenceFlow id="low-risk" name="no" sourceRef="is-risky" targetRef="accepted" />
    <bpmn:sequenceFlow id="high-risk" name="yes" sourceRef="is-risky" targetRef="review">
      <bpmn:conditionExpression>=risk = "high"</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="to-is-approved" sourceRef="review" targetRef="is-approved" />
    <bpmn:sequenceFlow id="approved" name="yes" sourceRef="is-approved" targetRef="accepted">
      <bpmn:conditionExpression>=decision = "approved"</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="not-approved" name="no" sourceRef="is-approved" targetRef="rejected" />
    <bpmn:sequenceFlow id="to-send-invoice" sourceRef="accepted" targetRef="send-invoice" />
    <bpmn:sequenceFlow id="to-await-payment" sourceRef="send-invoice" targetRef="await-payment" />
    <bpmn:sequenceFlow id="to-expired" sourceRef="overdue" targetRef="expired" />
    <bpmn:sequenceFlow id="to-ship" sourceRef="await-payment" targetRef="ship" />
    <bpmn:sequenceFlow id="to-shipped" sourceRef="ship" targetRef="shipped" />
  </bpmn:process>
  <bpmndi:BPMNDiagram id="diagram">
    <bpmndi:BPMNPlane id="plane" bpmnElement="${PROCESS_ID}">
      <bpmndi:BPMNShape id="received-shape" bpmnElement="received">
        <dc:Bounds x="152" y="102" width="36" height="36" />
        <bpmndi:BPMNLabel><dc:Bounds x="132" y="145" width="76" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="assess-risk-shape" bpmnElement="assess-risk">
        <dc:Bounds x="230" y="80" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="is-risky-shape" bpmnElement="is-risky" isMarkerVisible="true">
        <dc:Bounds x="375" y="95" width="50" height="50" />
        <bpmndi:BPMNLabel><dc:Bounds x="372" y="72" width="56" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="review-shape" bpmnElement="review">
        <dc:Bounds x="450" y="210" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="is-approved-shape" bpmnElement="is-approved" isMarkerVisible="true">
        <dc:Bounds x="595" y="225" width="50" height="50" />
        <bpmndi:BPMNLabel><dc:Bounds x="592" y="282" width="56" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="rejected-shape" bpmnElement="rejected">
        <dc:Bounds x="722" y="232" width="36" height="36" />
        <bpmndi:BPMNLabel><dc:Bounds x="702" y="275" width="76" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="accepted-shape" bpmnElement="accepted" isMarkerVisible="true">
        <dc:Bounds x="595" y="95" width="50" height="50" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="send-invoice-shape" bpmnElement="send-invoice">
        <dc:Bounds x="690" y="80" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="await-payment-shape" bpmnElement="await-payment">
        <dc:Bounds x="840" y="80" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="overdue-shape" bpmnElement="overdue">
        <dc:Bounds x="902" y="142" width="36" height="36" />
        <bpmndi:BPMNLabel><dc:Bounds x="876" y="184" width="38" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="expired-shape" bpmnElement="expired">
        <dc:Bounds x="1022" y="232" width="36" height="36" />
        <bpmndi:BPMNLabel><dc:Bounds x="1004" y="275" width="72" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="ship-shape" bpmnElement="ship">
        <dc:Bounds x="990" y="80" width="100" height="80" />
      </bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="shipped-shape" bpmnElement="shipped">
        <dc:Bounds x="1132" y="102" width="36" height="36" />
        <bpmndi:BPMNLabel><dc:Bounds x="1112" y="145" width="76" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNShape>
      <bpmndi:BPMNEdge id="to-assess-risk-edge" bpmnElement="to-assess-risk">
        <di:waypoint x="188" y="120" /><di:waypoint x="230" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-is-risky-edge" bpmnElement="to-is-risky">
        <di:waypoint x="330" y="120" /><di:waypoint x="375" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="low-risk-edge" bpmnElement="low-risk">
        <di:waypoint x="425" y="120" /><di:waypoint x="595" y="120" />
        <bpmndi:BPMNLabel><dc:Bounds x="436" y="102" width="22" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="high-risk-edge" bpmnElement="high-risk">
        <di:waypoint x="400" y="145" /><di:waypoint x="400" y="250" /><di:waypoint x="450" y="250" />
        <bpmndi:BPMNLabel><dc:Bounds x="406" y="160" width="22" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-is-approved-edge" bpmnElement="to-is-approved">
        <di:waypoint x="550" y="250" /><di:waypoint x="595" y="250" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="approved-edge" bpmnElement="approved">
        <di:waypoint x="620" y="225" /><di:waypoint x="620" y="145" />
        <bpmndi:BPMNLabel><dc:Bounds x="626" y="200" width="22" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="not-approved-edge" bpmnElement="not-approved">
        <di:waypoint x="645" y="250" /><di:waypoint x="722" y="250" />
        <bpmndi:BPMNLabel><dc:Bounds x="650" y="232" width="22" height="14" /></bpmndi:BPMNLabel>
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-send-invoice-edge" bpmnElement="to-send-invoice">
        <di:waypoint x="645" y="120" /><di:waypoint x="690" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-await-payment-edge" bpmnElement="to-await-payment">
        <di:waypoint x="790" y="120" /><di:waypoint x="840" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-expired-edge" bpmnElement="to-expired">
        <di:waypoint x="920" y="178" /><di:waypoint x="920" y="250" /><di:waypoint x="1022" y="250" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-ship-edge" bpmnElement="to-ship">
        <di:waypoint x="940" y="120" /><di:waypoint x="990" y="120" />
      </bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="to-shipped-edge" bpmnElement="to-shipped">
        <di:waypoint x="1090" y="120" /><di:waypoint x="1132" y="120" />
      </bpmndi:BPMNEdge>
    </bpmndi:BPMNPlane>
  </bpmndi:BPMNDiagram>
</bpmn:definitions>
`;
