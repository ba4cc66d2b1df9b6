// With masks, a pattern is compared with the whole visible text of a long variable, and with none of its hidden text.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { until } from '@grevy/test-support/waiting/until';

const IBAN = 'DE02120300000000202051';
const LETTER = `${'lorem ipsum '.repeat(2_500)}paid to ${IBAN} on Monday`;

let api;
async function post(path, body) {
  const reply = await send(api, 'POST', path, { body });
  expect(reply.status, JSON.stringify(reply.body)).toBe(200);
  return reply.body;
}
const total = async (kind, filter) => (await post(`/${kind}/search`, { filter })).page.totalItems;

beforeAll(async () => {
  api = await startEmbeddedApi({ maskedVariables: ['iban'] });
  await deployed(api, modelToXml('process claim\n start: startEvent\n end: endEvent\n f1: start -> end'));
  await post('/process-instances', {
    processDefinitionId: 'claim',
    variables: { iban: IBAN, letter: LETTER },
  });
  await post('/cluster-variables/global', { name: 'letter', value: { text: LETTER, iban: 'FR7630006' } });
  await until(async () => (await total('cluster-variables', {})) === 1);
});
afterAll(() => api.stop());

it.each([
  ['*on Monday*', 1],
  ['*lorem*Monday*', 1],
  ['*on Tuesday*', 0],
  ['*DE0212*', 0],
  ['*51 on Monday*', 0],
])('given a long variable, the pattern %s has %i matches', async ($like, count) => {
  const variable = { name: 'letter', value: { $like } };

  expect(await total('process-instances', { variables: [variable] })).toBe(count);
  expect(await total('variables', variable)).toBe(count);
});

it.each([
  ['*on Monday*', 1],
  ['*FR76*', 0],
])('given a long cluster variable, the pattern %s has %i matches', async ($like, count) => {
  expect(await total('cluster-variables', { name: 'letter', value: { $like } })).toBe(count);
});
