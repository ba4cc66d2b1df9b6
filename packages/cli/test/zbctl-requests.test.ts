// How zbctl reads its flags, and which requests they become.
import { GrevyClient } from '@grevy/client';
import { mockServer } from '@grevy/test-support/mocks/mock-s3';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { join } from 'node:path';
import { run } from '@grevy/test-support/processes/run-in-process';
import { afterEach, expect, it, vi } from 'vitest';

const variables = '{"a":1}';
afterEach(() => void vi.restoreAllMocks());

async function zbctl(line: string, ...paths: string[]) {
  const { url } = await mockServer((response) => response.end());
  return run('zbctl', [...line.split(' '), ...paths], { env: { ZEEBE_ADDRESS: new URL(url).host } });
}

it.each([
  [
    'publish message paid --correlationKey k',
    'publishMessage',
    { name: 'paid', correlationKey: 'k', messageId: '', timeToLive: 5_000, variables: '{}' },
  ],
  [
    `publish message paid --correlationKey= --ttl 1m --messageId m --businessId b --variables ${variables}`,
    'publishMessage',
    { name: 'paid', correlationKey: '', messageId: 'm', businessId: 'b', timeToLive: 60_000, variables },
  ],
  [
    '--insecure broadcast --scope signal signal -- --go',
    'broadcastSignal',
    { signalName: '--go', variables: '{}' },
  ],
  ['--scope=a broadcast signal - --help=false', 'broadcastSignal', { signalName: '-', variables: '{}' }],
  [
    'create instance order --version 2',
    'createProcessInstance',
    { bpmnProcessId: 'order', version: 2, variables: '{}' },
  ],
  [
    'create instance 7 --withResult=a --withResult=b',
    'createProcessInstanceWithResult',
    {
      processDefinitionKey: '7',
      variables: '{}',
      fetchVariables: ['a', 'b'],
      requestTimeout: 9_000,
    },
  ],
  [
    'create instance --with-result 7',
    'createProcessInstanceWithResult',
    { processDefinitionKey: '7', variables: '{}', fetchVariables: [], requestTimeout: 9_000 },
  ],
  ['--scope a evaluate decision 7', 'evaluateDecision', { decisionKey: '7', variables: '{}' }],
  [`evaluate decision risk --variables ${variables}`, 'evaluateDecision', { decisionId: 'risk', variables }],
  [
    'fail job 7 --retries 2 --retryBackoff 3s --errorMessage Boom -ojson',
    'failJob',
    { jobKey: '7', retries: 2, retryBackOff: 3_000, errorMessage: 'Boom', variables: '{}' },
  ],
  [
    `set variables --local 7 --variables ${variables} -o=json`,
    'setVariables',
    { elementInstanceKey: '7', local: true, variables },
  ],
  ['cancel instance 7 -ojson', 'cancelProcessInstance', { processInstanceKey: '7' }],
  ['complete job 7 -ojson', 'completeJob', { jobKey: '7', variables: '{}' }],
  ['complete job 7 -ojson --businessId b', 'completeJob', { jobKey: '7', variables: '{}', businessId: 'b' }],
  ['resolve incident 7 -ojson', 'resolveIncident', { incidentKey: '7' }],
  ['update retries 7 --retries 2 -ojson', 'updateJobRetries', { jobKey: '7', retries: 2 }],
  [
    'throwError job 7 --errorCode c -ojson',
    'throwError',
    { jobKey: '7', errorCode: 'c', errorMessage: '', variables: '{}' },
  ],
  ['update timeout 7 --timeout 2m -o json', 'updateJobTimeout', { jobKey: '7', timeout: 120_000 }],
  ['-o json delete resource 7', 'deleteResource', { resourceKey: '7' }],
])('zbctl %s', async (line, method, request) => {
  const call = vi.spyOn(GrevyClient.prototype, method).mockResolvedValue({ key: '9' });
  const { stdout, stderr } = await zbctl(line);
  expect([stderr, call.mock.calls.map(([first]) => first)]).toEqual(['', [request]]);
  expect(JSON.parse(stdout)).toEqual({ key: '9' });
});

it.each([
  ['---x', 'bad flag syntax: ---x'],
  ['--=x', 'bad flag syntax: --=x'],
  ['--output', 'flag needs an argument: --output'],
  ['-o', "flag needs an argument: 'o' in -o"],
  ['-hxy', "unknown shorthand flag: 'x' in -xy"],
])('rejects the flag %s', async (flag, text) => {
  expect(await zbctl(`status ${flag}`)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(text) });
});

it('prints the jobs of all responses, with newer fields only where they are in use', async () => {
  const unused = {
    businessId: '',
    kind: 'BPMN_ELEMENT',
    listenerEventType: 'UNSPECIFIED',
    priority: 0,
    tags: [],
    zone: 'a',
  };
  const used = {
    businessId: 'b',
    kind: 'TASK_LISTENER',
    listenerEventType: 'CREATING',
    priority: 1,
    tags: ['a'],
  };
  const call = vi
    .spyOn(GrevyClient.prototype, 'activateJobs')
    .mockReturnValue([{ jobs: [unused] }, { jobs: [used] }]);
  const close = vi.spyOn(GrevyClient.prototype, 'close');
  expect(JSON.parse((await zbctl('activate jobs pay --requestTimeout 200s')).stdout)).toEqual({
    jobs: [{}, used],
  });
  expect(call.mock.calls).toMatchObject([[{ type: 'pay', requestTimeout: 190_000 }, { timeoutMs: 202_000 }]]);
  expect(close).toHaveBeenCalledOnce();
});

it.each([
  ['human', /^Cluster size: 1\n/],
  ['xml', /^\n$/],
])('prints the status for --output %s', async (form, text) => {
  vi.spyOn(GrevyClient.prototype, 'topology').mockResolvedValue({ clusterSize: 1, brokers: [] });
  expect((await zbctl(`status --output ${form}`)).stdout).toMatch(text);
});

it.each([
  ['deploy resource', 'deployResource', 0, /^note: Odd\n$/],
  ['deploy', 'call', 2, /^note: Odd\nnote: 2 more warnings/],
])(
  '%s names files as told or by their path, and keeps warnings out of the JSON',
  async (line, method, omittedWarnings, notes) => {
    const path = join(directoryWith({ a: '' }), 'a');
    const call = vi
      .spyOn(GrevyClient.prototype, method)
      .mockResolvedValue({ warnings: [{ message: 'Odd' }], omittedWarnings });
    expect(await zbctl(`${line} --resourceNames b`, path, path)).toMatchObject({
      stdout: '{}\n',
      stderr: expect.stringMatching(notes),
    });
    const [{ resources }, { processes } = {}] = call.mock.lastCall;
    expect(resources ?? processes).toMatchObject([{ name: 'b' }, { name: path }]);
  },
);

it('reads variables from a file, unless it is saved in a code page', async () => {
  const folder = directoryWith({ a: variables, b: Buffer.from('{"ä":1}', 'latin1') });
  vi.spyOn(GrevyClient.prototype, 'evaluateDecision').mockImplementation((request) => ({
    ...request,
    decisionInstanceKey: '1',
  }));
  const evaluate = (name: string) => zbctl('evaluate decision d --variables', join(folder, name));
  expect(JSON.parse((await evaluate('a')).stdout)).toEqual({ decisionId: 'd', variables });
  expect((await evaluate('b')).stderr).toMatch(/^Error: read .*UTF-8/);
});
