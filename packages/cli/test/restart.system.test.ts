// `grevy restart` shows what it would do, asks, and can be repeated.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { afterAll, expect, it } from 'vitest';

const server = await startEmbeddedApi();
const env = { ZEEBE_ADDRESS: server.gatewayAddress, ZEEBE_REST_ADDRESS: `http://${server.restAddress}` };
afterAll(() => server.stop());

const grevy = (...words: string[]) => run('grevy', words, { env });
const count = async (state: string) =>
  (await send(server, 'POST', '/process-instances/search', { body: { filter: { state } } })).body.items
    .length;

it(
  'brings back a selection that was canceled by mistake, each instance once',
  { timeout: 60_000 },
  async () => {
    await deployed(
      server,
      modelToXml(`process order
      start: startEvent
      wait: intermediateCatchEvent timeDuration=P1D
      pack: serviceTask type=pack loop.inputCollection="=[1,2]"
      f1: start -> wait
      f2: wait -> pack`),
    );
    const keys = [];
    for (const elementId of ['wait', 'wait', 'pack']) {
      const body = { processDefinitionId: 'order', startInstructions: [{ elementId }] };
      keys.push((await send(server, 'POST', '/process-instances', { body })).body.processInstanceKey);
    }
    await expect.poll(() => count('ACTIVE')).toBe(3);
    await grevy('cancel', 'process:order', '--yes');
    await expect.poll(() => count('TERMINATED')).toBe(3);

    expect((await grevy('restart', 'process:order', '--dry-run')).stdout)
      .toBe(`This would restart 2 process instances.
Continues at:
  2 × wait
What differs:
  2 × The timer 'wait' begins again.
1 process instance would be left out:
  1, such as ${keys[2]}: 'pack' was under way, and can only run again as a whole. Accept that with --rerun pack.
`);
    expect((await grevy('restart', 'process:order')).stderr).toContain('Confirm with --yes');
    expect((await grevy('restart', '1', '--yes')).exitCode).toBe(1);
    expect(await count('ACTIVE')).toBe(0);

    const [{ processInstanceKey }] = JSON.parse(
      (await grevy('restart', keys[0], '--yes', '--json')).stdout,
    ).items;
    const partly = await grevy('restart', 'process:order', '--yes');
    const rest = await grevy('restart', 'process:order', '--rerun', 'pack', '--yes');

    expect(partly).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining(`  ${keys[0]} is now ${processInstanceKey}`),
    });
    expect(rest).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('Already restarted: 2 process instances'),
    });
    await expect.poll(() => count('ACTIVE')).toBe(3);
    expect((await grevy('instance', keys[0])).stdout).toContain(`Restarted as: ${processInstanceKey}`);
    expect((await grevy('instance', processInstanceKey)).stdout).toContain(`Restarted from: ${keys[0]}`);
  },
);
