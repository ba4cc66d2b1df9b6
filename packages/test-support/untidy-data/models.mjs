// The models of a shop that has been in business for a while.
import { drawProcess } from './draw.mjs';

const service = (id, name, at, type = id) => ({
  type: 'serviceTask',
  id,
  name,
  at,
  zeebe: `<zeebe:taskDefinition type="${type}" />`,
});
const start = (id, name, body) => ({ type: 'startEvent', id, name, at: [0, 0], body });
const end = (id, name, at) => ({ type: 'endEvent', id, name, at });
const timer = (kind, value) =>
  `<bpmn:timerEventDefinition><bpmn:${kind} xsi:type="bpmn:tFormalExpression">${value}</bpmn:${kind}></bpmn:timerEventDefinition>`;
const chain = (...ids) => ids.slice(1).map((id, index) => [ids[index], id]);

/** Version 2 adds a task. Version 3 renames the element `charge` and drops the boundary timer. */
export function orderModel(version) {
  const charge = version < 3 ? 'charge' : 'collect';
  const hasTimer = version < 3;
  const last = version === 1 ? [] : [service('notify', 'Notify customer', [7, 0], 'send-mail')];
  return drawProcess({
    id: 'order',
    name: 'Order',
    versionTag: version === 1 ? undefined : `${version}.0`,
    nodes: [
      start('received', 'Bestelleingang'),
      service('check-stock', 'Check stock', [1, 0]),
      {
        type: 'businessRuleTask',
        id: 'discount',
        name: 'Determine discount',
        at: [2, 0],
        zeebe: '<zeebe:calledDecision decisionId="discount" resultVariable="discount" />',
      },
      { type: 'exclusiveGateway', id: 'is-large', name: 'Approval needed?', at: [3, 0] },
      {
        type: 'userTask',
        id: 'approve',
        name: 'Großauftrag prüfen & freigeben',
        at: [4, 1],
        zeebe: '<zeebe:userTask /><zeebe:assignmentDefinition candidateGroups="sales" />',
      },
      {
        ...service(charge, 'Charge card', [4, 0]),
        zeebe: `<zeebe:taskDefinition type="charge-card" /><zeebe:taskHeaders><zeebe:header key="provider" value="cards" /></zeebe:taskHeaders>
          <zeebe:ioMapping><zeebe:input source="=total * (1 - discount)" target="amount" /></zeebe:ioMapping>`,
      },
      {
        type: 'receiveTask',
        id: 'payment',
        name: 'Await payment',
        at: [5, 0],
        attributes: 'messageRef="paid"',
      },
      {
        type: 'callActivity',
        id: 'ship',
        name: 'Ship each item',
        at: [6, 0],
        zeebe: '<zeebe:calledElement processId="shipping" propagateAllChildVariables="false" />',
        body: `<bpmn:multiInstanceLoopCharacteristics><bpmn:extensionElements>
          <zeebe:loopCharacteristics inputCollection="=items" inputElement="item" />
        </bpmn:extensionElements></bpmn:multiInstanceLoopCharacteristics>`,
      },
      ...last,
      end('done', 'Order completed', [7 + last.length, 0]),
      ...(hasTimer
        ? [
            {
              type: 'boundaryEvent',
              id: 'overdue',
              name: '14 days',
              attachedTo: 'payment',
              body: timer('timeDuration', 'P14D'),
            },
            end('unpaid', 'Zahlungsverzug', [6, 1]),
          ]
        : []),
    ],
    flows: [
      ...chain('received', 'check-stock', 'discount', 'is-large'),
      ['is-large', charge, 'no', '=total < 5000'],
      ['is-large', 'approve', 'yes', '=total >= 5000'],
      ['approve', charge],
      ...chain(charge, 'payment', 'ship', ...last.map(({ id }) => id), 'done'),
      ...(hasTimer ? [['overdue', 'unpaid']] : []),
    ],
    roots: `<bpmn:message id="paid" name="payment-received"><bpmn:extensionElements>
      <zeebe:subscription correlationKey="=orderId" /></bpmn:extensionElements></bpmn:message>`,
  });
}

export const SHIPPING_MODEL = drawProcess({
  id: 'shipping',
  name: 'Shipping of a single item through the carrier that the customer has chosen, including customs papers',
  nodes: [
    start('packed', 'Packed'),
    service('book-carrier', 'Book carrier', [1, 0]),
    end('shipped', 'Shipped', [2, 0]),
  ],
  flows: chain('packed', 'book-carrier', 'shipped'),
});

/** Ids and names outside ASCII. An instance without `口座` gets an incident at the gateway. */
export const REFUND_MODEL = drawProcess({
  id: 'rückerstattung',
  name: '返金処理 · Возврат средств · استرداد',
  nodes: [
    start('開始', '返金の依頼'),
    { type: 'exclusiveGateway', id: 'счёт-известен', name: 'Счёт известен?', at: [1, 0] },
    service('überweisen', 'Rückerstattung überweisen <sofort>', [2, 0], 'überweisung'),
    end('τέλος', 'Ολοκληρώθηκε', [3, 0]),
  ],
  flows: [
    ['開始', 'счёт-известен'],
    ['счёт-известен', 'überweisen', 'да', '=iban != null'],
    ['überweisen', 'τέλος'],
  ],
});

export const REPORT_MODEL = drawProcess({
  id: 'yearly-report',
  name: 'Yearly report',
  nodes: [
    start('new-year', 'Every New Year', timer('timeCycle', '0 0 3 1 1 *')),
    service('write-report', 'Write report', [1, 0]),
    end('written', 'Written', [2, 0]),
  ],
  flows: chain('new-year', 'write-report', 'written'),
});

function decisionTable(id, name, input, rules) {
  const rows = rules.map(
    ([test, result], index) => `<rule id="${id}-rule-${index + 1}">
      <inputEntry id="${id}-test-${index + 1}"><text>${test}</text></inputEntry>
      <outputEntry id="${id}-result-${index + 1}"><text>${result}</text></outputEntry></rule>`,
  );
  return `<decision id="${id}" name="${name}"><decisionTable id="${id}-table" hitPolicy="FIRST">
    <input id="${id}-input" label="${input}"><inputExpression id="${id}-expression" typeRef="string"><text>${input}</text></inputExpression></input>
    <output id="${id}-output" name="${id}" typeRef="number" />${rows.join('')}</decisionTable></decision>`;
}

/** `customs` is never evaluated. */
export const DECISIONS = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="pricing" name="Pricing" namespace="http://camunda.org/schema/1.0/dmn">
${decisionTable('discount', 'Discount', 'customer.tier', [
  ['"gold"', '0.1'],
  ['"silver"', '0.05'],
  ['-', '0'],
])}
${decisionTable('customs', 'Customs duty', 'customer.address.country', [
  ['"DE","GR"', '0'],
  ['-', '0.19'],
])}
</definitions>`;
