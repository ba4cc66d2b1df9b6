// A correct application with two forms, a decision and workers, into which tests plant mistakes.
import { modelToXml } from './model-language.js';

const PROCESS = `process onboarding
  start: startEvent formId=hire
  route: businessRuleTask decision=routing result=routing
  needed: exclusiveGateway default=skip
  review: userTask native=true formId=review assignee="=started by()" candidateGroups="=[routing.group]" out.verdict="=verdict"
  decided: exclusiveGateway default=no
  order: serviceTask type=order-device header.shop=main in.owner="=employee.name" in.price="=device.price * 1.19" loop.inputCollection="=devices[price > 0]" loop.inputElement=device loop.outputCollection=serials loop.outputElement="=serial"
  soldOut: boundaryEvent attachedTo=order error=SOLD_OUT
  signed: intermediateCatchEvent onMessage=contract-signed correlationKey="=employee.email"
  total: scriptTask script="=salary + sum(for each in devices return each.price)" result=cost
  hired: endEvent
  rejected: endEvent
  f1: start -> route
  f2: route -> needed
  ask: needed -> review if "=routing.needsReview"
  skip: needed -> order
  f3: review -> decided
  yes: decided -> order if "=verdict = "approve""
  no: decided -> rejected
  f4: order -> signed
  f5: signed -> total
  f6: total -> hired
  f7: soldOut -> rejected`;

const cells = (name: string, ...texts: string[]) =>
  texts.map((text) => `<${name}><text>${text}</text></${name}>`).join('');
const DECISION = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="n">
<decision id="routing" name="Routing"><decisionTable hitPolicy="FIRST">
<input><inputExpression typeRef="number"><text>salary</text></inputExpression></input>
<input>${cells('inputExpression', 'department')}</input>
<output name="group"/><output name="needsReview"/>
<rule>${cells('inputEntry', '> 80000', '"sales"')}${cells('outputEntry', '"finance"', 'true')}</rule>
<rule>${cells('inputEntry', '-', '-')}${cells('outputEntry', '"none"', 'false')}</rule>
</decisionTable></decision></definitions>`;

const validate = { required: true };
const options = (...values: string[]) => values.map((value) => ({ label: value, value }));
const HIRE = [
  { type: 'textfield', key: 'employee.name', label: 'Name', validate },
  { type: 'textfield', key: 'employee.email', validate: { validationType: 'email' } },
  { type: 'number', key: 'salary', validate },
  { type: 'select', key: 'department', values: options('sales', 'support'), validate },
  {
    type: 'dynamiclist',
    path: 'devices',
    components: [{ type: 'number', key: 'price', description: '{{this.price}} EUR', validate }],
  },
];
const REVIEW = [
  { type: 'text', text: '{{employee.name}}: {{#loop devices}}{{price}}{{/loop}} for {{department}}' },
  { type: 'number', readonly: true, key: 'salary' },
  { type: 'radio', key: 'verdict', values: options('approve', 'reject'), validate },
  { type: 'textarea', key: 'reason', conditional: { hide: '=verdict = null' } },
];

/** @param edits pairs of a text and its replacement, which is made in the first file that has the text */
export function onboardingFiles(...edits: readonly string[]): Record<string, string> {
  const forms = [
    { id: 'hire', components: HIRE },
    { id: 'review', components: REVIEW },
  ];
  let all = [PROCESS, DECISION, ...forms.map((form) => JSON.stringify(form))].join('\0');
  for (let at = 0; at < edits.length; at += 2) {
    const [from = '', to = ''] = edits.slice(at);
    if (!all.includes(from)) throw new Error(`No file has the text ${from}`);
    all = all.replace(from, () => to);
  }
  const [process = '', decision = '', hire = '', review = ''] = all.split('\0');
  return {
    'onboarding.bpmn': modelToXml(process),
    'routing.dmn': decision,
    'hire.form': hire,
    'review.form': review,
  };
}
