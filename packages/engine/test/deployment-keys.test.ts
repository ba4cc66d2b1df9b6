// The deployment key that versions record, and what becomes of versions of older releases (spec 30 §6.3).
import { FEATURE_LEVELS, NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const file = (resourceName, text) => ({ resourceName, resource: new TextEncoder().encode(text) });
const dmn = (extensions) =>
  file(
    'd.dmn',
    `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="g" name="g" namespace="n">
       <decision id="d" name="d">${extensions}<literalExpression><text>1</text></literalExpression></decision></definitions>`,
  );
const TIMERS = file(
  'p.bpmn',
  modelToXml(
    'process p\na: startEvent timeCycle=R/PT1H\nb: startEvent timeCycle=R/PT2H\nc: startEvent signal=go',
  ),
);
const FORM = file('f.form', '{"id":"f"}');
const SCRIPT = file('bot.rpa', '{"id":"bot"}');

const createdVersions = (driver) =>
  driver.records.filter(({ intent, value }) => intent === 'CREATED' && 'versionTag' in value);

it('records the key of the deployment in every new version, and keeps it in duplicates', () => {
  const driver = new EngineDriver();
  const first = driver.deploy([TIMERS, dmn(''), FORM, SCRIPT]).record;
  const second = driver.deploy([TIMERS, dmn(''), SCRIPT, file('g.form', '{"id":"g"}')]).record;

  expect(createdVersions(driver).map(({ value }) => value.deploymentKey)).toEqual([
    ...Array(4).fill(first.key),
    second.key,
  ]);
  expect(second.value.processesMetadata).toMatchObject([{ duplicate: true, deploymentKey: first.key }]);
});

it.each([
  ['models/', 4],
  ['C:\\Users\\Zoë\\claims\\', 4],
  ['', 4],
  ['/home/ann/claims/old-', 8],
])(
  'finds the duplicates of files that are sent again as %s…, and answers with these names',
  (prefix, versions) => {
    const driver = new EngineDriver();
    const filesAs = (start) =>
      [TIMERS, dmn(''), FORM, SCRIPT].map((each) => ({ ...each, resourceName: start + each.resourceName }));
    driver.deploy(filesAs('/home/ann/claims/'));

    const { value } = driver.deploy(filesAs(prefix)).record;

    expect(createdVersions(driver)).toHaveLength(versions);
    const { processesMetadata, decisionRequirementsMetadata, formMetadata, resourceMetadata } = value;
    const answered = [processesMetadata, decisionRequirementsMetadata, formMetadata, resourceMetadata].flat();
    expect(answered.map(({ resourceName }) => resourceName)).toEqual(
      filesAs(prefix).map(({ resourceName }) => resourceName),
    );
  },
);

it('takes the versions of an older release, which have no key, as duplicates', () => {
  const driver = new EngineDriver();
  driver.deploy([TIMERS, dmn(''), FORM]);
  driver.restartOnLogOf(FEATURE_LEVELS.ENGINE_OF_8_9 - 1);
  driver.deploy([TIMERS, dmn(''), FORM]);

  expect(createdVersions(driver).map(({ value }) => value.deploymentKey)).toEqual([NO_KEY, NO_KEY, NO_KEY]);
});
