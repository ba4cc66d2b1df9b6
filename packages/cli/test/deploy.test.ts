// `grevy deploy` against a mock of the client.
import { writeFileSync } from 'node:fs';
import { GatewayError, GrevyClient } from '@grevy/client';
import { expect, it } from 'vitest';
import { containing, grevy, rejected } from './mock-api.js';
import { inFolderWith, mockSignals, onTerminal, progressOf, skipPauses, stub } from './mock-process.js';

const OLD_MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
  xmlns:camunda="http://camunda.org/schema/1.0/bpmn"><process id="pay" isExecutable="true">
  <startEvent id="start"/><serviceTask id="task" camunda:type="external"/></process></definitions>`;
const DEPLOYED = {
  deployments: [{ process: { bpmnProcessId: 'pay', version: 1, processDefinitionKey: '5' } }],
};
const PROCESS = 'process pay, version 1, key 5';
const NOTE = containing('! note: a.bpmn was made for Camunda 7');

/** @param outcomes a response, or the code of an error, for each call in turn */
function gateway(...outcomes) {
  inFolderWith({ 'a.bpmn': OLD_MODEL, 'b.rpa': '{}', 'c.txt': 'Hello' });
  return stub(GrevyClient.prototype, 'deployResource', async () => {
    const outcome = outcomes.shift();
    if (typeof outcome === 'string') throw new GatewayError('deploy', outcome, 'No', [], false);
    return outcome;
  }).mock.calls;
}

it('deploys all files in one call, and names every resource', async () => {
  onTerminal();
  const calls = gateway({
    deployments: [
      ...DEPLOYED.deployments,
      { decision: { dmnDecisionId: 'd', version: 2, decisionKey: '6' } },
      { decisionRequirements: { dmnDecisionRequirementsId: 'r', version: 3, decisionRequirementsKey: '7' } },
      { form: { formId: 'f', version: 4, formKey: '8' } },
      {},
    ],
  });
  const files = ['a.bpmn', 'b.rpa', 'c.txt'];
  const result = await grevy(`deploy ${files.join(' ')}`);
  expect(calls.map(([{ resources }]) => resources.map(({ name }) => name))).toEqual([files]);
  expect(result.lines).toEqual([
    PROCESS,
    'decision d, version 2, key 6',
    'decision requirements r, version 3, key 7',
    'form f, version 4, key 8',
    'RPA script b.rpa',
    'file c.txt',
  ]);
  expect(progressOf(result)).toEqual([
    ...files.map((name, index) => `Reading ${index + 1} of 3: ${name}`),
    '',
    'Deploying 3 files',
    '',
  ]);
});

it('deploys for the tenant that is named, and never for an empty one', { tags: 'long' }, async () => {
  const calls = gateway(DEPLOYED);
  expect((await grevy('deploy a.bpmn --tenant=')).stderr).toContain('--tenant needs');
  await grevy('deploy a.bpmn --tenant north');
  expect(calls).toMatchObject([[{ tenantId: 'north' }]]);
});

it.each([
  [rejected(403), 'No (CODE)', 'not checked'],
  [rejected(404), 'could not be checked', ''],
  [
    { items: [{ processDefinitionKey: '5', instances: 2, deployedWith: [] }] },
    'This version was not checked',
    'not checked',
  ],
])('fails a dry run but deploys if the running versions are %j', async (response, failure, note) => {
  const calls = gateway(DEPLOYED);
  const routes = { 'GET /grevy/running-versions?tenantId=north': response };
  const { exitCode, output } = await grevy('deploy c.txt --tenant north --dry-run', routes);
  expect([exitCode, output[0], calls]).toEqual([1, containing(failure), []]);
  expect(await grevy('deploy c.txt --tenant north', routes)).toMatchObject({
    exitCode: 0,
    stderr: note && containing(note),
  });
});

it.each([
  [{ ...DEPLOYED, omittedWarnings: 1 }, [PROCESS, NOTE], /^$/],
  ['INVALID_ARGUMENT', [NOTE, containing('! grevy: No')], /^\{"error".*"INVALID_ARGUMENT"/],
  ['PERMISSION_DENIED', ['! grevy: No (PERMISSION_DENIED)'], /^\{"error".*"PERMISSION_DENIED"/],
])(
  'finds the warnings that the outcome %j lacks, and prints them only for people',
  async (outcome, output, json) => {
    gateway(outcome, outcome);
    expect((await grevy('deploy a.bpmn')).output.slice(0, 2)).toEqual(output);
    expect((await grevy('deploy a.bpmn --json')).stderr).toMatch(json);
  },
);

it('with --watch retries an unreachable gateway quietly, and deploys each saved change once it has settled', async () => {
  const calls = gateway('UNAVAILABLE', 'DEADLINE_EXCEEDED', 'PERMISSION_DENIED', DEPLOYED);
  const stop = mockSignals();
  const callsAtPause = [];
  const pauses = skipPauses((count) => {
    callsAtPause.push(calls.length);
    if (count === 4) writeFileSync('a.bpmn', `${OLD_MODEL}\n`);
    if (count === 7) stop();
  });
  const { output, exitCode } = await grevy('deploy a.bpmn --watch');
  expect(callsAtPause).toEqual([1, 2, 3, 3, 3, 4, 4]);
  expect([exitCode, pauses]).toEqual([0, [2_000, 2_000, 250, 250, 250, 250, 250]]);
  expect(output).toEqual(
    [PROCESS, 'not reachable', 'Start one', 'Retrying', 'PERMISSION_DENIED', 'Watching', 'Watching'].map(
      containing,
    ),
  );
});
