// A program as somebody has written it with @grevy/dmn of the released commit: each export, with its arguments and types of
// then. It is only added to: a line that has to change here is a broken promise.
import * as dmn from '@grevy/dmn';
import type {
  DecisionEvaluation,
  DmnDecision,
  DmnFactRequest,
  DmnModel,
  DmnReadFailure,
  DmnReadResult,
  EvaluatedDecision,
  EvaluatedInput,
  EvaluatedOutput,
  LogicAudit,
  LogicKind,
  MatchedRule,
} from '@grevy/dmn';
import { encodeFact, type FeelRuntime } from '@grevy/feel';
import { expect, it } from 'vitest';

const runtime: FeelRuntime = { nowMs: 1_700_000_000_000, zone: 'UTC', random: () => 0.5 };
const XML = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="shop" name="Shop" namespace="test">
  <decision id="discount" name="Discount">
    <decisionTable id="table" hitPolicy="FIRST">
      <input id="in" label="Total"><inputExpression id="ie" typeRef="number"><text>total</text></inputExpression></input>
      <output id="out" label="Percent" name="percent" typeRef="number" />
      <rule id="high"><inputEntry id="i1"><text>&gt; 100</text></inputEntry><outputEntry id="o1"><text>10</text></outputEntry></rule>
      <rule id="low"><inputEntry id="i2"><text></text></inputEntry><outputEntry id="o2"><text>0</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>`;

function readModel(xml: string): DmnModel {
  const read: DmnReadResult = dmn.readDmn(new TextEncoder().encode(xml));
  if (!read.ok) throw new Error(read.failure);
  return read.model;
}

it('reads a model and evaluates its decisions', () => {
  const model = readModel(XML);
  expect([model.id, model.name, model.namespace]).toEqual(['shop', 'Shop', 'test']);
  const decision: DmnDecision | undefined = model.decisionById('discount');
  if (decision === undefined) throw new Error('none');
  expect([decision.id, decision.name]).toEqual(['discount', 'Discount']);
  const kind: LogicKind = decision.logic;
  expect(kind).toBe('DECISION_TABLE');
  const lookup = (name: string) => (name === 'total' ? 200 : undefined);

  const evaluation: DecisionEvaluation = dmn.evaluateDecision(model, decision, lookup, runtime);

  expect(evaluation.ok && evaluation.value).toBe(10);
  const [evaluated]: readonly EvaluatedDecision[] = evaluation.evaluated;
  const input: EvaluatedInput | undefined = evaluated?.inputs[0];
  const rule: MatchedRule | undefined = evaluated?.matchedRules[0];
  const output: EvaluatedOutput | undefined = rule?.outputs[0];
  const audit: LogicAudit | undefined = evaluated;
  expect([input?.id, input?.label, input?.value]).toEqual(['in', 'Total', 200]);
  expect([rule?.ruleId, rule?.ruleIndex, output?.columnName, output?.value]).toEqual([
    'high',
    1,
    'percent',
    10,
  ]);
  expect(audit?.matchedRules).toHaveLength(1);
});

it('says what fails', () => {
  const evaluation = dmn.evaluateDecision(readModel(XML), 'none', () => undefined, runtime);
  expect(evaluation.ok ? undefined : evaluation.message).toContain('none');
  expect(evaluation.ok ? undefined : evaluation.failedDecisionId).toBe('none');
  const read = dmn.readDmn(new TextEncoder().encode('<x/>'));
  const failure: DmnReadFailure | undefined = read.ok ? undefined : read;
  expect(failure?.kind).toBe('INVALID');
  expect(dmn.MAX_REQUIREMENT_DEPTH).toBe(200);
  expect(dmn.MAX_EVALUATED_DECISIONS).toBe(100_000);
  expect(dmn.LIMIT_FAILURES.requirementDepth).toContain('200');
});

it('answers requests as lines of JSON', () => {
  const line = JSON.stringify({ id: '1', xml: XML, decision: 'discount', context: { total: 1 } });
  const request: DmnFactRequest = dmn.parseDmnFactRequest(line);
  const answer = dmn.encodeDmnFact(request, new TextEncoder().encode(request.xml), runtime);
  expect(answer).toMatchObject({ result: encodeFact(0) });
});
