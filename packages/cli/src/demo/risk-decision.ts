/** The decision of the demo: which orders somebody has to review. */
export const RISK_DECISION = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:dmndi="https://www.omg.org/spec/DMN/20191111/DMNDI/" xmlns:dc="http://www.omg.org/spec/DMN/20180521/DC/" id="risks" name="Risks" namespace="http://camunda.org/schema/1.0/dmn">
  <decision id="order-risk" name="Risk of an order">
    <decisionTable id="risk-table" hitPolicy="FIRST">
      <input id="customer" label="Customer">
        <inputExpression id="customer-expression" typeRef="string"><text>customerType</text></inputExpression>
      </input>
      <input id="total" label="Order total">
        <inputExpression id="total-expression" typeRef="number"><text>total</text></inputExpression>
      </input>
      <output id="risk" label="Risk" name="risk" typeRef="string" />
      <rule id="new-large">
        <inputEntry id="new-large-customer"><text>"new"</text></inputEntry>
        <inputEntry id="new-large-total"><text>&gt; 150</text></inputEntry>
        <outputEntry id="new-large-risk"><text>"high"</text></outputEntry>
      </rule>
      <rule id="very-large">
        <inputEntry id="very-large-customer"><text>-</text></inputEntry>
        <inputEntry id="very-large-total"><text>&gt; 800</text></inputEntry>
        <outputEntry id="very-large-risk"><text>"high"</text></outputEntry>
      </rule>
      <rule id="other">
        <inputEntry id="other-customer"><text>-</text></inputEntry>
        <inputEntry id="other-total"><text>-</text></inputEntry>
        <outputEntry id="other-risk"><text>"low"</text></outputEntry>
      </rule>
    </decisionTable>
  </decision>
  <dmndi:DMNDI>
    <dmndi:DMNDiagram id="diagram">
      <dmndi:DMNShape id="order-risk-shape" dmnElementRef="order-risk">
        <dc:Bounds x="160" y="100" width="180" height="80" />
      </dmndi:DMNShape>
    </dmndi:DMNDiagram>
  </dmndi:DMNDI>
</definitions>
`;
