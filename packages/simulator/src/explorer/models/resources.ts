/** Generates random versions of the decision, the form and the script that the generated models refer to. */
import type { Dice } from '../dice.js';
import type { ScenarioFile } from '../scenario.js';
import { DECISION_ID, FORM_ID, SCRIPT_ID, VERSION_TAGS } from './names.js';

/** Generates the files that the models refer to. Their content varies, so that a later deployment often creates a new version. */
export function drawResources(dice: Dice, models: readonly string[]): ScenarioFile[] {
  const versionTag = dice.oneOf(VERSION_TAGS);
  const files = [
    { reference: `decision=${DECISION_ID}`, name: `${DECISION_ID}.dmn`, text: decision(versionTag) },
    { reference: `formId=${FORM_ID}`, name: `${FORM_ID}.form`, text: form(versionTag) },
    {
      reference: `=${SCRIPT_ID}`,
      name: `${SCRIPT_ID}.rpa`,
      text: JSON.stringify({ id: SCRIPT_ID, versionTag }),
    },
  ];
  return files
    .filter(({ reference }) => models.some((model) => model.includes(reference)))
    .map(({ name, text }) => ({ name, text }));
}

function form(versionTag: string): string {
  const components = [{ type: 'checkbox', id: 'paid', key: 'paid', label: 'Paid' }];
  return JSON.stringify({ id: FORM_ID, type: 'default', versionTag, components });
}

/** A decision table that requires a literal expression. The evaluation fails if `x` is 3. */
function decision(versionTag: string): string {
  return `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="rates" name="Rates" namespace="http://grevy.test">
  <decision id="base" name="Base"><literalExpression id="text"><text>assert(x, x != 3)</text></literalExpression></decision>
  <decision id="${DECISION_ID}" name="Rate">
    <extensionElements><zeebe:versionTag value="${versionTag}" /></extensionElements>
    <informationRequirement id="requirement"><requiredDecision href="#base" /></informationRequirement>
    <decisionTable id="table" hitPolicy="FIRST">
      <input id="input"><inputExpression id="expression"><text>base</text></inputExpression></input>
      <output id="output" name="x" />
      <rule id="low"><inputEntry id="a"><text>0</text></inputEntry><outputEntry id="b"><text>1</text></outputEntry></rule>
      <rule id="high"><inputEntry id="c"><text>-</text></inputEntry><outputEntry id="d"><text>2</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>`;
}
