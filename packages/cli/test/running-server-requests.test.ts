// The check of a release explains the rejections of the server in which it looks up the running versions.
import { expect, it, vi } from 'vitest';
import { runningServerAt } from '../src/release/rest-server.js';
import { RestFailure } from '../src/rest/rest-client.js';

it.each([
  [404, 'older than Grevy 1.4'],
  [409, 'older than Grevy 1.4'],
  [500, 'Broken'],
])('takes the status %i of a schedule for "%s"', async (status, text) => {
  const rest = { send: () => Promise.reject(new RestFailure('Broken', status, 'CODE')) };
  await expect(runningServerAt(rest, '<default>').scheduleOf('order')).rejects.toThrow(text);
});

it('sends no request after its timeout', async () => {
  const [rest, timeout] = [{ send: vi.fn(async () => ({ items: ['group'] })) }, new AbortController()];
  const server = runningServerAt(rest, '<default>', timeout.signal);
  expect(await server.statesOf('7', { paths: ['a'] })).toEqual(['group']);
  timeout.abort();
  await expect(server.versions()).rejects.toThrow('The check took too long.');
  expect(rest.send.mock.calls).toEqual([
    ['POST', '/grevy/process-definitions/7/instance-states', { paths: ['a'] }],
  ]);
});

it('does not take a lost response for an older broker', async () => {
  const rest = { send: () => Promise.reject(new Error('Lost')) };
  await expect(runningServerAt(rest).scheduleOf('order')).rejects.toThrow(/^Lost$/);
});

it('reads a deployed form as a file', async () => {
  const rest = { send: async (_method, path) => ({ formId: path, schema: '{}' }) };
  expect(await runningServerAt(rest).formOf('7')).toEqual({
    key: '7',
    kind: 'form',
    id: '/forms/7',
    base64: btoa('{}'),
    links: [],
  });
});
