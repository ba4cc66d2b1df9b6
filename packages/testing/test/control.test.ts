import { GrevyClient } from '@grevy/client';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startControlServer, type ControlServer } from '../src/control/index.js';
import { TestControlClient } from './support/control-client.js';
import { modelToXml } from '@grevy/test-support/models/model-language';

const OK = 0;
const CANCELLED = 1;
const DEADLINE_EXCEEDED = 4;
const FAILED_PRECONDITION = 9;
const DAY_MS = 24 * 60 * 60_000;

let server: ControlServer;
let control: TestControlClient;
let client: GrevyClient;
beforeEach(async () => {
  server = await startControlServer({ host: '127.0.0.1', controlPort: 0, gatewayPort: 0 });
  control = new TestControlClient(server.controlAddress.port);
  client = new GrevyClient({ port: server.gatewayAddress.port, host: '127.0.0.1', environment: {} });
});
afterEach(async () => {
  await client.close();
  control.close();
  await server.close();
});

/** Deploys a process that waits for a day, and starts it. */
async function startWaiting(): Promise<void> {
  const content = Buffer.from(
    modelToXml(`
process p
  start: startEvent
  wait: intermediateCatchEvent timeDuration=P1D
  f1: start -> wait
`),
  );
  await client.deployResource({ resources: [{ name: 'p.bpmn', content }] });
  await client.createProcessInstance({ bpmnProcessId: 'p' });
}

describe('the control service', () => {
  it('refuses to move time and to wait while no engine is started', async () => {
    expect(await control.call('IncreaseTime', 1)).toBe(FAILED_PRECONDITION);
    expect(await control.call('WaitForIdleState', 1)).toBe(FAILED_PRECONDITION);
    expect(await control.call('WaitForBusyState', 1)).toBe(FAILED_PRECONDITION);
    expect(await control.records()).toEqual([]);
    expect(await control.call('StopEngine')).toBe(OK);
  });

  it('lets timers fire at once when the time is moved, also after it was moved back', async () => {
    await control.call('StartEngine');
    await startWaiting();
    expect(await control.call('WaitForIdleState', 10_000)).toBe(OK);
    const before = await control.records();

    expect(await control.call('IncreaseTime', -3 * DAY_MS)).toBe(OK);
    expect(await control.call('WaitForBusyState', 50)).toBe(DEADLINE_EXCEEDED);
    expect(await control.call('IncreaseTime', 4 * DAY_MS)).toBe(OK);
    // The engine has done it before anybody asks.
    expect(await control.call('WaitForBusyState', 10_000)).toBe(OK);
    expect(await control.call('WaitForBusyState', 50)).toBe(DEADLINE_EXCEEDED);

    const after = await control.records();
    expect(after.map(({ position }) => position)).toEqual(after.map((_, index) => index + 1));
    expect(after.slice(before.length).map(({ valueType }) => valueType)).toContain('TIMER');
  });

  it('replaces the engine by an empty one behind the same port', async () => {
    await control.call('StartEngine');
    await startWaiting();
    await control.call('WaitForIdleState', 10_000);
    const wait = control.call('WaitForBusyState', 60_000);
    // Its answer comes when the wait has begun.
    await control.call('StartEngine');

    expect(await control.call('StopEngine')).toBe(OK);
    expect(await wait).toBe(CANCELLED);
    expect((await control.records()).length).toBeGreaterThan(0);
    await expect(client.topology({ retry: false })).resolves.toMatchObject({ brokers: [] });
    expect(await control.call('ResetEngine')).toBe(OK);
    expect(await control.records()).toEqual([]);

    expect(await control.call('StartEngine')).toBe(OK);
    await startWaiting();
    expect((await control.records())[0]?.position).toBe(1);
  });
});
