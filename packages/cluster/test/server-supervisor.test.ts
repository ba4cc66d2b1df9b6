/** When the `nats-server` beside a broker is restarted although it runs. */
import { drive, VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { superviseServer } from '../src/nats/server-supervisor.js';

function supervised() {
  const runtime = new VirtualRuntime();
  const server = { problem: undefined as string | undefined, answers: true, isWritable: true, restarts: 0 };
  const lines: string[] = [];
  superviseServer(
    {
      pid: () => server.restarts,
      healthProblem: () =>
        server.answers ? Promise.resolve(server.problem) : Promise.reject(new Error('timeout')),
      isDiskWritable: () => Promise.resolve(server.isWritable),
      restart() {
        Object.assign(server, { problem: undefined, restarts: server.restarts + 1 });
        return Promise.resolve();
      },
    },
    { runtime, onWaiting: (line) => lines.push(line), closed: new AbortController().signal },
  );
  const aMinutePasses = () => drive(runtime, new Promise<void>((resolve) => runtime.after(60_000, resolve)));
  return { server, lines, aMinutePasses };
}

test('a server that could not write is restarted once the disk has space', async () => {
  const { server, lines, aMinutePasses } = supervised();
  Object.assign(server, { problem: 'JetStream not enabled (10076)', isWritable: false });

  await aMinutePasses();
  expect(server.restarts).toBe(0);
  server.isWritable = true;
  await aMinutePasses();

  expect(server.restarts).toBe(1);
  expect(lines).toEqual([
    expect.stringContaining('when the disk has free space'),
    expect.stringContaining('Restarting'),
  ]);
});

test('a server that waits for a leader is left alone', async () => {
  const { server, aMinutePasses } = supervised();
  server.problem = 'JetStream has not established contact with a meta leader';

  await aMinutePasses();

  expect(server.restarts).toBe(0);
});

test('a server that stops answering is restarted, and its successor has time to load', async () => {
  const { server, aMinutePasses } = supervised();
  await aMinutePasses();

  server.answers = false;
  await aMinutePasses();
  await aMinutePasses();

  expect(server.restarts).toBe(1);
});
