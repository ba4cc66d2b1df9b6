// New definitions store times with their seconds, and those of earlier releases keep the short form (spec 14 §12).
import { FEATURE_LEVELS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const file = (resourceName, text) => ({ resourceName, resource: new TextEncoder().encode(text) });

function filesWith(expression: string) {
  const process = modelToXml(`process p
    start: startEvent
    script: scriptTask script="=EXPRESSION" result=scripted in.mapped="=EXPRESSION"
    decide: businessRuleTask decision=d result=decided
    f1: start -> script
    f2: script -> decide`);
  const decision = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="g" name="g" namespace="n">
    <decision id="d" name="d"><literalExpression><text>${expression}</text></literalExpression></decision></definitions>`;
  return [
    file('p.bpmn', process.replaceAll('EXPRESSION', expression.replaceAll('"', '&#34;'))),
    file('d.dmn', decision),
  ];
}

/** The values that a new instance stores with a mapping, a script and a decision. */
function storedBy(driver): string[] {
  const before = driver.records.length;
  driver.create('p');
  return driver.records
    .slice(before)
    .filter(({ valueType }) => valueType === 'VARIABLE')
    .map(({ value }) => JSON.parse(value.value));
}

function duplicatesIn({ record: { value } }): boolean[] {
  return [...value.processesMetadata, ...value.decisionRequirementsMetadata].map(
    ({ duplicate }) => duplicate,
  );
}

it.each([
  ['date and time(date("2027-04-01"), time("08:15:00Z"))', '2027-04-01T08:15:00Z'],
  ['@"2027-04-01T08:15:00@Europe/Berlin"', '2027-04-01T08:15:00+02:00[Europe/Berlin]'],
  ['{at: [date and time("2027-04-01")]}', { at: ['2027-04-01T00:00:00'] }],
  ['time (8, 15, 0)', '08:15:00'],
])('stores %s with its seconds', (expression, stored) => {
  const driver = new EngineDriver();
  driver.deploy(filesWith(expression));
  driver.restart();

  expect(storedBy(driver)).toEqual([stored, stored, stored]);
});

it('keeps the short form of an older release until the files are deployed again', () => {
  const driver = new EngineDriver();
  const files = filesWith('time("08:15:00")');
  driver.deploy(files);
  expect(duplicatesIn(driver.deploy(files))).toEqual([true, true]);

  driver.restartOnLogOf(FEATURE_LEVELS.GREVY_1_1);
  expect(storedBy(driver)).toEqual(['08:15', '08:15', '08:15']);

  expect(duplicatesIn(driver.deploy(files))).toEqual([false, false]);
  expect(storedBy(driver)).toEqual(['08:15:00', '08:15:00', '08:15:00']);
  expect(duplicatesIn(driver.deploy(files))).toEqual([true, true]);
});

it('makes no new version of files without times after an upgrade', () => {
  const driver = new EngineDriver();
  driver.deploy(filesWith('today()'));
  driver.restartOnLogOf(FEATURE_LEVELS.GREVY_1_1);

  expect(duplicatesIn(driver.deploy(filesWith('today()')))).toEqual([true, true]);
});
