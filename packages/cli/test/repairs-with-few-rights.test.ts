// The repair commands tell a user with few permissions only what is true for that user, and still let that user work.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { basic, startConfiguredApi } from '@grevy/test-support/server/configured-api';

const PASSWORD = 'a password';
const ROOT = basic('root', PASSWORD);
const NO_KEY = '2251799813699999';
const GRANTS = {
  updater: ['* UPDATE_PROCESS_INSTANCE'],
  reader: ['* READ_PROCESS_INSTANCE,READ_PROCESS_DEFINITION'],
  outer: ['outer READ_PROCESS_INSTANCE,UPDATE_PROCESS_INSTANCE'],
};
const modelOf = (task: string) =>
  modelToXml(`process outer\n start: startEvent\n call: callActivity calls=inner\n f: start -> call
    process inner\n begin: startEvent\n ${task}: serviceTask type=pay\n g: begin -> ${task}`);

let server: Awaited<ReturnType<typeof startConfiguredApi>>;

const as = (user: string, line: string) =>
  run('grevy', line.split(' '), {
    input: PASSWORD,
    env: {
      ZEEBE_REST_ADDRESS: server.restAddress,
      ...(user && { CAMUNDA_BASIC_AUTH_USERNAME: user, CAMUNDA_BASIC_AUTH_PASSWORD: PASSWORD }),
    },
  });
const post = async (path: string, body: object) =>
  (await send(server, 'POST', path, { body, headers: ROOT })).body;
const failure = (text: string) => ({ exitCode: 1, stderr: expect.stringContaining(text) });

/** Starts a case, and fails the job of its called instance. */
async function failedCase(failing: object) {
  const { processInstanceKey: rootKey } = await post('/process-instances', { processDefinitionId: 'outer' });
  const [job] = (await post('/jobs/activation', { type: 'pay', timeout: 600_000, maxJobsToActivate: 1 }))
    .jobs;
  await post(`/jobs/${job.jobKey}/failure`, failing);
  return { rootKey, ...job };
}

beforeAll(async () => {
  server = await startConfiguredApi({ CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' });
  await as('', 'user create root --first-admin');
  for (const [user, grants] of Object.entries(GRANTS)) {
    const lines = grants.map((grant) => `authorization grant PROCESS_DEFINITION ${grant} --user ${user}`);
    for (const line of [`user create ${user}`, ...lines])
      expect(await as('root', line)).toMatchObject({ exitCode: 0 });
  }
  await deployed(server, modelOf('pay'), 'case.bpmn', ROOT);
}, 60_000);
afterAll(() => server.stop());

it('does not deny that there is an incident which the user may not see', async () => {
  const { rootKey } = await failedCase({ retries: 0 });
  expect((await as('root', `retry ${rootKey} --dry-run`)).stdout).toContain('would resolve 1 incident');

  for (const line of ['retry KEY --set total=1', 'retry KEY', 'resolve KEY'])
    expect((await as('outer', line.replace('KEY', rootKey))).stderr, line).toMatch(
      /no open incident was found among those that you may see/i,
    );
  expect((await as('root', `retry ${rootKey}`)).stderr).not.toMatch(/no open incident/i);
});

it.each(['cancel KEY ROOT --yes', 'suspend inner', 'retry inner'])(
  'says the same of a hidden instance and of none in "%s", and that is true of both',
  async (line) => {
    const { rootKey, processInstanceKey } = await failedCase({ retries: 0 });
    const outcomeOf = async (key: string, id: string) => {
      const words = line.replace('KEY', key).replace('ROOT', rootKey).replace('inner', id);
      const { exitCode, stderr } = await as('outer', words);
      return { exitCode, stderr: stderr.replaceAll(key, 'KEY').replaceAll(id, 'ID') };
    };

    const hidden = await outcomeOf(processInstanceKey, 'inner');

    expect(hidden).toMatchObject({ exitCode: 1, stderr: expect.stringMatching(/you may (not )?see/) });
    expect(await outcomeOf(NO_KEY, 'nothing')).toEqual(hidden);
  },
);

it('does not say that --accept matches nothing if it could not check the instance', async () => {
  const { rootKey, processInstanceKey } = await failedCase({ retries: 0 });
  await deployed(server, modelOf('pay').replace('id="inner"', 'id="inner" name="2"'), 'case.bpmn', ROOT);
  const migrate = (user: string, key = processInstanceKey) =>
    as(user, `migrate ${key} --accept timer:late --dry-run`);
  expect((await migrate('root')).stderr).toContain('--accept timer:late matches no finding');

  const { stderr } = await migrate('reader');

  expect(stderr).toContain('UPDATE_PROCESS_INSTANCE');
  expect(stderr).not.toContain('matches no finding');
  expect(await migrate('outer', rootKey)).toMatchObject(failure('or you may not see it'));
});

it('lets a user who may not search jobs end backoffs, but takes no unknown word for a success', async () => {
  const backOff = () => failedCase({ retries: 1, retryBackOff: 600_000 });
  for (const selectionOf of [() => 'pay', (job) => job.jobKey, (job) => job.rootKey]) {
    const { stdout, stderr } = await as('updater', `retry-now ${selectionOf(await backOff())}`);
    expect(stdout + stderr).toBe('Ended the backoff of 1 job.\n');
    await post('/jobs/activation', { type: 'pay', timeout: 600_000, maxJobsToActivate: 9 });
  }

  expect(await as('updater', 'retry-now pya')).toMatchObject(failure('write type:pya'));
  expect(await as('outer', 'retry-now pya')).toMatchObject(failure('write type:pya'));
  for (const user of ['root', 'updater'])
    expect(await as(user, `retry-now ${NO_KEY}`)).toMatchObject(failure(NO_KEY));
  expect(await as('updater', 'retry-now type:pay')).toMatchObject({ exitCode: 0 });
  expect(await as('root', 'retry-now pay')).toMatchObject({ exitCode: 0 });
});
