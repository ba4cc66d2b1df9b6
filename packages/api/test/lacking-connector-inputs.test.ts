// Which settings of Camunda's connectors are reported as lacking, and what a user is told about a connector's job type.
import { expect, it } from 'vitest';
import { connectorAdvice } from '../src/connectors/connector-types.js';
import { problemsOfSettings } from '../src/connectors/lacking-connector-inputs.js';

const [AGENT, REST, SQL] = [
  'io.camunda.agenticai:aiagent:1',
  'io.camunda:http-json:1',
  'io.camunda:connector-jdbc:1',
];
const [MEMORY, CREDENTIAL] = ['data.memory.storage.type', 'authenticationConfiguration'];

it.each([
  [AGENT, MEMORY, '="Custom"', `The value 'Custom' of the input '${MEMORY}' is not supported`],
  [AGENT, MEMORY, 'in-process', undefined],
  [SQL, 'database', 'MYSQL', "The value 'MYSQL' of the input 'database' is not supported"],
  [SQL, 'database', '{{secrets.DATABASE}}', undefined],
  [REST, CREDENTIAL, '=camunda.vars.env.erp', undefined],
  [REST, `${CREDENTIAL}.token`, '=camunda.vars.env.erp', `The input '${CREDENTIAL}' is not supported`],
])('judges %s with %s: %s', (type, name, source, problem) => {
  const problems = problemsOfSettings(type, [[name, source]], 'input');
  expect(problems.map((each) => each.split('. ')[0])).toEqual(problem ? [problem] : []);
});

it.each([
  ['io.camunda:other:1', 'It needs a connector that Grevy does not have'],
  ['pay', undefined],
])('advises on the job type %s', (type, advice) => {
  expect(connectorAdvice(type)?.split('. ')[0]).toBe(advice);
});
