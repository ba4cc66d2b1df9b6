// What a model may say about job priorities and secrets (spec 36 §3, §7).
import { parseXml } from '@grevy/xml';
import { describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { ignoredBpmnParts } from '../src/index.js';
import { violationsOf } from './files.js';

const fileWith = (element: string) =>
  modelToXml(`process p\n start: startEvent\n e: ${element}\n f: start -> e`);
const violations = (element: string) => violationsOf(fileWith(element)).join('\n');
const warnings = (element: string) =>
  [...ignoredBpmnParts(parseXml(new TextEncoder().encode(fileWith(element))).document)]
    .map(({ text }) => text)
    .join('\n');
const input = (source: string) => `serviceTask type=t in.a='${source}'`;

describe('job priorities', () => {
  it.each(['0', '-2147483648', '2147483647', '=urgency'])('accepts %s', (priority) => {
    const element = `serviceTask type=t jobPriority="${priority}"`;
    expect(violations(element) + warnings(element)).toBe('');
  });

  it.each(['high', '1.5', '2147483648'])('rejects %s', (priority) => {
    expect(violations(`serviceTask type=t jobPriority="${priority}"`)).toContain(
      'Expected the job priority to be an integer',
    );
  });

  it('rejects an expression that does not parse', () => {
    expect(violations('serviceTask type=t jobPriority="=1 +"')).toContain('failed to parse');
  });

  it('warns of a priority on an element without a task definition', () => {
    expect(warnings('userTask jobPriority=1')).toContain('zeebe:jobPriorityDefinition has no effect here');
  });
});

describe('secrets', () => {
  it.each([
    '=camunda.secrets.A',
    '=camunda.secrets.`db-password.txt`',
    '="Bearer " + camunda.secrets.A',
    '={a: {b: camunda.secrets.A}}',
    '={a: if x then camunda.secrets.A else camunda.secrets.B}',
    '={camunda: {secrets: [1]}, b: camunda.secrets}',
  ])('accepts %s', (source) => {
    expect(violations(input(source)) + warnings(input(source))).toBe('');
  });

  it.each([
    ['=[camunda.secrets.A]', 'inside a list'],
    ['=for x in y return camunda.secrets.A', 'inside a list'],
    ['=if x then {a: camunda.secrets.A} else null', 'inside a context in a branch of if'],
    ['=get value(camunda.secrets, name)', 'to be followed by the name of a secret'],
    ['=camunda.secrets.`../key`', "the name of the secret '../key'"],
  ])('rejects %s', (source, reason) => {
    expect(violations(input(source))).toContain(reason);
  });

  it('rejects a secret outside of input mappings', () => {
    expect(violations('serviceTask type=t out.a="=camunda.secrets.A"')).toContain(
      'only in the source of an input mapping',
    );
  });

  it.each([
    [input('="camunda.secrets.A"'), 'is plain text here'],
    [input('camunda.secrets.a-b'), '=camunda.secrets.`a-b`'],
    [input('=upper case(camunda.secrets.A)'), 'never the value of the secret'],
    [input('=camunda.secrets.db-password'), 'needs backticks'],
    ['callActivity calls=c in.a="=camunda.secrets.A"', 'this callActivity has none'],
  ])('warns of %s', (element, warning) => {
    expect(violations(element)).toBe('');
    expect(warnings(element)).toContain(warning);
  });
});
