// How commands keep the placeholder of a masked value out of variables if they cannot ask the server about its masks.
import { expect, it } from 'vitest';
import { wouldStorePlaceholder } from '../src/terminal/placeholder.js';

const UNREACHABLE = () => Promise.reject(new Error('Down'));

it.each([
  ['no connection', undefined, [true, false]],
  ['an unreachable gateway', { topology: UNREACHABLE }, [true, false]],
  ['an older REST API', { send: async () => ({}) }, [true, false]],
  ['a server with masks', { send: async () => ({ hasMasks: true }) }, [true, true]],
  ['a server without masks', { topology: async () => ({ hasMasks: false }) }, [false, false]],
])('judges a whole value and a part of a string with %s', async (_, server, verdicts) => {
  const variables = ['{"a":"(hidden)"}', '{"a":"No (hidden)"}'];
  expect(await Promise.all(variables.map((json) => wouldStorePlaceholder(json, server)))).toEqual(verdicts);
});
