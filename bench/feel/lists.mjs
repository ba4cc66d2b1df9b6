// Expressions that read a whole list for each of its rows, in a test engine of this version and of the last release. It gives
// the CPU time of an instance with ROWS rows and with ten times as many. The target is a factor of at most 15.
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { comparedBundles } from '../side-by-side/released.mjs';

const ROWS = sizeOf('ROWS', 1_000);
const ROUNDS = sizeOf('ROUNDS', 3);

const EXPRESSIONS = {
  aboveMean: 'items[amount > mean(items.amount)]',
  shares: 'for i in items return i.amount / sum(items.amount)',
  lookUps: 'for i in items return prices[code = i.sku]',
  // Nothing can be reused here, so this shows the price of trying.
  linear: 'for i in items return if i.amount > 5 then upper case(i.sku) else string(i.amount)',
};

const modelOf = (expression) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <process id="rows" isExecutable="true">
    <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="compute" />
    <scriptTask id="compute">
      <extensionElements><zeebe:script expression="=${expression}" resultVariable="result" /></extensionElements>
    </scriptTask>
  </process>
</definitions>`;

/** The least CPU time of the rounds, or 'incident'. */
async function measure(TestEngine, expression, length) {
  const variables = {
    items: Array.from({ length }, (_, index) => ({ sku: `s${(index * 7) % length}`, amount: index % 50 })),
    prices: Array.from({ length }, (_, index) => ({ code: `s${index}`, price: index })),
  };
  const times = [];
  while (times.length < ROUNDS) {
    const engine = await TestEngine.start();
    await engine.deploy({ name: 'rows.bpmn', content: modelOf(expression) });
    const cpuMs = cpuTimer();
    const { state } = await engine.start('rows', variables);
    times.push(cpuMs());
    await engine.close();
    if (state !== 'completed') return 'incident';
  }
  return round(Math.min(...times));
}

const results = {};
for (const [product, bundle] of comparedBundles()) {
  const { TestEngine } = await import(`${bundle}/testing/index.js`);
  for (const [name, expression] of selected(Object.entries(EXPRESSIONS))) {
    const fewMs = await measure(TestEngine, expression, ROWS);
    const manyMs = await measure(TestEngine, expression, 10 * ROWS);
    const factor = manyMs === 'incident' ? undefined : round(manyMs / fewMs);
    (results[name] ??= {})[product] = { fewMs, manyMs, factor };
  }
}
print({ rows: [ROWS, 10 * ROWS], ...results });
