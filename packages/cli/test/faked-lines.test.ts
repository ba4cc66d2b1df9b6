// No text of a user begins a line of a command's output, and the line breaks in the names of a model are shown as spaces.
// @module-tag long
import { run } from '@grevy/test-support/processes/run-in-process';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { FAKED, fillWithEveryEvent, readingCommands } from '@grevy/test-support/server/every-event';
import { expect, it, onTestFinished } from 'vitest';

it('prints each text of a user within its line', async () => {
  const server = await startEmbeddedApi({ partitionCount: 1 });
  onTestFinished(() => server.stop());
  const keys = await fillWithEveryEvent(server.restAddress);
  const [completed, canceled, waiting] = keys;
  const env = { ZEEBE_ADDRESS: server.gatewayAddress, ZEEBE_REST_ADDRESS: server.restAddress };
  const grevy = async (line: string) => {
    const { stdout, stderr } = await run('grevy', line.split(' '), { env });
    return stdout + stderr;
  };
  const { userTaskKey } = JSON.parse(await grevy('tasks --json')).items[0];
  const lines = [
    // A stack trace has its own lines, which are indented.
    ...readingCommands(keys).filter((line) => !line.endsWith('--trace')),
    `restart ${canceled} --dry-run`,
    `migrate ${waiting} --to 1 --dry-run`,
    `retry ${waiting} --variables {"x\\nFAKED":2} --dry-run`,
    `set-variables ${waiting} --variables {"x\\nFAKED":2}`,
    `business-id ${waiting} ${FAKED}`,
    `business-id ${waiting} ${FAKED}2`,
    `tasks claim ${userTaskKey} ann`,
    `job-policy set ${FAKED} --max-active 1`,
    `job-policy pause ${FAKED}`,
    ...['job-policy list', 'job-types', 'jobs', 'problems'],
    `move ${waiting} ${FAKED} pay`,
    'create claim --variables {"id":"e"} --with-result --request-timeout 1s',
  ];
  for (const line of lines) expect.soft(await grevy(line), line).not.toMatch(/^\s*FAKED|The(\\n|\n)/m);
  expect(await grevy('incidents --trace')).not.toMatch(/^FAKED/m);
  expect(await grevy(`instance ${completed}`)).toContain('"The pay" was completed');
  expect(await grevy(`instance ${canceled}`)).toContain('Business id: x\\nFAKED\n');
});
