// What a deployment says about constants that can never work and about forms that cannot be shown.
import { describe, expect, test } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { modelWarnings } from '../src/model-warnings/model-warnings.js';

const messages = (name: string, text: string) =>
  modelWarnings([{ name, content: Buffer.from(text) }]).map(({ message }) => message);

describe('an expression', () => {
  const warningsOf = (element: string, expression: string) =>
    messages(
      'a.bpmn',
      modelToXml(`process p\n  a: ${element}`).replace('VALUE', expression.replaceAll('"', '&quot;')),
    );

  test.each([
    ['intermediateCatchEvent timeDuration=VALUE', '="PT7D"', '="P7D"'],
    ['intermediateCatchEvent timeDuration=VALUE', '=duration("7 days")', '=duration(text)'],
    ['intermediateCatchEvent timeDuration=VALUE', '=now()', '=now() - today'],
    ['intermediateCatchEvent timeDate=VALUE', '="2026-02-30T00:00:00Z"', '=now() + duration("P1D")'],
    ['startEvent timeCycle=VALUE', '="every day"', '=cycle(3, duration("PT1H"))'],
    ['intermediateCatchEvent condition=VALUE', '="true"', '=now().hour > 20'],
    ['receiveTask message=m correlationKey=VALUE', '=true', '=42'],
    ['serviceTask type=VALUE', '=""', '="pay" + "ment"'],
    ['serviceTask type=a retries=VALUE', 'three', '3'],
    ['callActivity calls=VALUE', '=null', '="child"'],
    ['task loop.inputCollection=VALUE', '=3', '=for i in 1..3 return i'],
    ['userTask native=true priority=VALUE', '=101', '=100'],
    ['userTask native=true candidateGroups=VALUE', '="sales"', '=["sales"]'],
    ['userTask native=true dueDate=VALUE', '="tomorrow"', '=null'],
  ])('at %s can never work as %s, but can as %s', (element, failing, working) => {
    expect(warningsOf(element, failing)).toEqual([expect.stringContaining(`'${failing}' can never work`)]);
    expect(warningsOf(element, working)).toEqual([]);
  });

  test('that is costly to evaluate is not judged', () => {
    expect(warningsOf('serviceTask type=VALUE', '=for i in 1..100000000 return i')).toEqual([]);
  });
});

describe('a form', () => {
  const form = (...components: object[]) => JSON.stringify({ id: 'f', components });
  const name = { type: 'textfield', key: 'name' };

  test.each([
    ["has the unknown type 'rating'", [{ type: 'group', components: [{ type: 'rating' }] }]],
    ['has no type', [{ key: 'name' }]],
    ['has a syntax error in conditional.hide', [{ ...name, conditional: { hide: '=total >' } }]],
    ['has a syntax error in validate.min', [{ type: 'number', key: 'n', validate: { min: '=(1' } }]],
    ['has a syntax error in text', [{ type: 'text', text: 'Dear {{name +}}' }]],
    [
      'has the id of another field',
      [
        { type: 'text', id: 'a' },
        { type: 'text', id: 'a' },
      ],
    ],
    ["binds 'name.first', which another field binds too", [name, { ...name, key: 'name.first' }]],
  ])('has a warning if a field %s', (words, components) => {
    expect(messages('f.form', form(...components))).toEqual([expect.stringContaining(words)]);
  });

  test('has none for templates, conditions and equal keys in different groups', () => {
    const text = { type: 'text', text: '{{#if vip}}Dear {{name}}{{/if}} {{#loop items}}{{this}}{{/loop}}' };
    const groups = ['buyer', 'seller'].map((path) => ({ type: 'group', path, components: [name] }));

    expect(
      messages('f.form', form(text, { ...name, readonly: '=total > 5', label: '=' }, ...groups)),
    ).toEqual([]);
  });

  test('has warnings also if it is embedded in a model', () => {
    const embedded = `<zeebe:userTaskForm id="e">${form({ type: 'rating' })}</zeebe:userTaskForm>`;
    const xml = modelToXml('process p versionTag=1\n  a: startEvent').replace(
      '<zeebe:versionTag',
      `${embedded}$&`,
    );

    expect(messages('a.bpmn', xml)).toEqual([
      expect.stringContaining("in the form 'e', a field has the unknown type"),
    ]);
  });
});
