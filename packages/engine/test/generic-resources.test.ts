// Any file deploys under its name, unless it looks like a misnamed model (spec 30 §6.4).
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const file = (resourceName, text) => ({ resourceName, resource: new TextEncoder().encode(text) });
const BPMN = modelToXml('process p\nstart: startEvent');
const FORM = '{"id": "f", "components": [], "schemaVersion": 19}';

it.each([
  ['de/Brief für Zoë.md', 'Hallo'],
  ['LICENSE', ''],
  ['service.xml', '<definitions xmlns="http://schemas.xmlsoap.org/wsdl/"/>'],
  ['README.md', `An example:\n${BPMN}`],
  ['embedded.json', FORM],
])('versions %s under its name', (name, text) => {
  const driver = new EngineDriver();
  const versions = [text, text, `${text} `].flatMap(
    (each) => driver.deploy([file(name, each)]).record.value.resourceMetadata,
  );

  expect(versions).toMatchObject([1, 1, 2].map((version) => ({ resourceId: name, version })));
});

it.each([
  ['order.bmpn', '', 'does not end with .bpmn'],
  ['order.BPMN', '', 'does not end with .bpmn'],
  ['order.bpmn.txt', `\uFEFF${BPMN}`, 'does not end with .bpmn'],
  [
    'rules.xml',
    '<!-- <a> --><d:definitions xmlns:d="https://www.omg.org/spec/DMN/20191111/MODEL/"/>',
    'does not end with .dmn',
  ],
  ['claim.frm', FORM, 'does not end with .form'],
  ['cut.xml', BPMN.slice(0, -30), 'Fatal Error'],
  [' ', 'a', 'to have a name'],
  ['letter.md', 'b', "duplicated id 'letter.md'"],
])('rejects "%s" with the whole deployment', (name, text, reason) => {
  const driver = new EngineDriver();
  const response = driver.deploy([file('letter.md', 'a'), file(name, text)]);

  expect(response).toMatchObject({ kind: 'rejected', reason: expect.stringContaining(reason) });
  expect([...driver.state.resources.entries()]).toEqual([]);
});

it('still reads BPMN from an .xml file', () => {
  expect(new EngineDriver().deploy([file('p.xml', BPMN)]).record.value.processesMetadata).toHaveLength(1);
});
