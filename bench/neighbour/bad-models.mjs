// Models that never rest, or are very large or costly. Each case runs until an incident shows or the instance has ended, and then cancels it.
import { setTimeout as pause } from 'node:timers/promises';
import { modelToXml } from '../../packages/simulator/dist/model-language.js';
import { RUNAWAY_MODELS } from '../../packages/simulator/dist/runaway-models.js';
import { sizeOf } from '../harness/settings.mjs';

const ITEMS = sizeOf('ITEMS', 50_000);
const PATIENCE_MS = 90_000;
const VARIABLES = { n: 0, parts: [1, 2] };

const withTask = (task) => `process runaway\n start: startEvent\n work: ${task}\n f1: start -> work`;
const interest = (rows) =>
  `scriptTask result=total script="=sum(for i in 1..${rows} return 1.0375 ** (i / ${rows}))"`;

const MODELS = {
  ...RUNAWAY_MODELS,
  [`${ITEMS} items`]: withTask(`task loop.inputCollection="=for i in 1..${ITEMS} return i"`),
  'an expression beyond its budget': withTask(interest(1_500_000)),
  '50 costly expressions': withTask(`${interest(2_000)} loop.inputCollection="=for i in 1..50 return i"`),
};

export const BAD_MODELS = Object.entries(MODELS).map(([name, model]) => ({
  name,
  async run(baseUrl) {
    await deploy(baseUrl, model);
    const variables = model.includes('text') ? { ...VARIABLES, text: 'x'.repeat(8_000) } : VARIABLES;
    const { processInstanceKey } = await post(baseUrl, '/process-instances', {
      processDefinitionId: 'runaway',
      variables,
    });
    const finds = async (kind, filter) =>
      (await post(baseUrl, `/${kind}/search`, { filter, page: { limit: 1 } })).items?.length > 0;
    const hasEnded = () => finds('process-instances', { processInstanceKey, state: { $neq: 'ACTIVE' } });
    const stoppedS = await secondsUntil(
      async () => (await finds('incidents', {})) || (!(name in RUNAWAY_MODELS) && (await hasEnded())),
    );
    const outcome = `${(await finds('incidents', {})) ? 'incident' : 'completed'} after ${stoppedS} s`;
    if (await hasEnded()) return outcome;
    await post(baseUrl, `/process-instances/${processInstanceKey}/cancellation`, {});
    return `${outcome}, canceled in ${await secondsUntil(hasEnded)} s`;
  },
}));

export async function deploy(baseUrl, model) {
  const body = new FormData();
  body.append('resources', new Blob([modelToXml(model)]), 'model.bpmn');
  const response = await fetch(`${baseUrl}/v2/deployments`, { method: 'POST', body });
  if (!response.ok) throw new Error(await response.text());
}

async function post(baseUrl, path, body) {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`${baseUrl}/v2${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(await response.text());
  return response.status === 204 ? {} : response.json();
}

async function secondsUntil(holds) {
  const startedMs = performance.now();
  while (!(await holds())) {
    if (performance.now() - startedMs > PATIENCE_MS) throw new Error('it goes on');
    await pause(250);
  }
  return Math.round((performance.now() - startedMs) / 1_000);
}
