// The variables that a preview makes up for a form or a decision.
import { expect, it } from 'vitest';
import { sampleOfDecisions, sampleOfForm } from '../src/simulation/index.js';

const RUNTIME = { nowMs: Date.UTC(2026, 2, 4), zone: 'UTC', random: () => 0 };
const sampleOf = (...components: object[]) => sampleOfForm(JSON.stringify({ components }), RUNTIME);

it('gives fields valid values, and leaves defaults, patterns and computed fields alone', () => {
  const sample = sampleOf(
    { type: 'textfield', key: 'firstName' },
    { type: 'textfield', key: 'code', validate: { maxLength: 3 } },
    { type: 'textfield', key: 'contact', validate: { validationType: 'email' } },
    { type: 'textfield', key: 'zip', validate: { pattern: '^\\d{5}$' } },
    { type: 'number', key: 'days', validate: { max: 10 } },
    { type: 'number', key: 'rate', defaultValue: 19 },
    { type: 'expression', key: 'sum', expression: '=days * rate' },
    { type: 'group', path: 'trip', components: [{ type: 'datetime', key: 'from', subtype: 'date' }] },
    { type: 'dynamiclist', path: 'rows', isRepeating: true, components: [{ type: 'checkbox', key: 'paid' }] },
    { type: 'select', key: 'site', valuesKey: 'sites' },
  );
  expect(sample).toEqual({
    firstName: 'Sample first name',
    code: 'Sam',
    contact: 'ana@example.com',
    days: 10,
    trip: { from: '2026-03-04' },
    rows: [{ paid: true }, { paid: true }],
    site: 'Option A',
    sites: ['Option A', 'Option B'],
  });
});

it('gives values to all that texts, loops and tables read', () => {
  const sample = sampleOf(
    {
      type: 'text',
      text: '{{customer.name}} {{net * 2}} {{#loop lines}}{{this.what}}{{/loop}}{{#loop tags}}{{this}}{{/loop}}',
    },
    { type: 'table', dataSource: '=orders', columns: [{ key: 'total', label: 'Total' }] },
  );
  expect(sample).toEqual({
    customer: { name: 'Sample name' },
    net: 42,
    lines: [{ what: 'Sample what' }, { what: 'Sample what' }],
    tags: ['Sample tags', 'Sample tags'],
    orders: [{ total: 42 }, { total: 42 }],
  });
});

it('chooses values that hide no field', () => {
  const sample = sampleOf(
    { type: 'radio', key: 'verdict', values: [{ value: 'yes' }, { value: 'no' }] },
    { type: 'textarea', key: 'reason', conditional: { hide: '=verdict = "yes" or isSmall' } },
  );
  expect(sample).toMatchObject({ verdict: 'no', isSmall: false });
});

it('chooses inputs for which a rule matches, and none for the results of other decisions', () => {
  const xml = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="d">
      <decision id="rate" name="Rate"><variable name="rate" /><literalExpression><text>2</text></literalExpression></decision>
      <decision id="fee" name="Fee">
        <informationRequirement><requiredDecision href="#rate" /></informationRequirement>
        <decisionTable><input><inputExpression><text>weight</text></inputExpression></input><output name="fee" />
          <rule><inputEntry><text>&gt; 30</text></inputEntry><outputEntry><text>rate * 2</text></outputEntry></rule>
        </decisionTable>
      </decision>
    </definitions>`;
  expect(sampleOfDecisions(xml, RUNTIME)).toEqual({
    weight: 31,
  });
});
