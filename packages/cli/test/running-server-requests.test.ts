// The check of a release looks up the running versions in the server.
import { expect, it, vi } from 'vitest';
import { runningServerAt } from '../src/release/rest-server.js';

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
