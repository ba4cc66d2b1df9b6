/** How much a client of a job stream may have unread. */
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import type { ActivatedJob } from '../src/grpc/messages.js';
import { StreamedClient } from '../src/jobs/streamed-client.js';
import { UnreportedJobs } from '../src/jobs/unreported-jobs.js';

const job = { variables: '{}' } as ActivatedJob;

/** A client whose connection takes as much as the test says. */
function given() {
  const runtime = new VirtualRuntime();
  const connection = { gone: false, unreadBytes: 0, isRead: Promise.resolve(true) };
  const client = new StreamedClient(
    Object.assign(connection, { deliver: () => connection.isRead, fail: () => undefined }),
    runtime,
  );
  return { runtime, connection, client };
}

test('a client that reads takes a burst of jobs, though they wait for the end of the turn', async () => {
  const { connection, client } = given();
  await client.deliver(job);

  connection.unreadBytes = 100 * 1024;
  expect(client.takesJobs).toBe(true);

  connection.unreadBytes = 200 * 1024;
  expect(client.takesJobs).toBe(false);
});

test('a client that has not read for a moment takes no more than waits for a slow one', async () => {
  const { runtime, connection, client } = given();
  await client.deliver(job);
  connection.isRead = new Promise(() => undefined);
  void client.deliver(job);

  connection.unreadBytes = 33 * 1024;
  expect(client.takesJobs).toBe(true);
  runtime.advance(251);
  expect(client.takesJobs).toBe(false);

  connection.unreadBytes = 31 * 1024;
  expect(client.takesJobs).toBe(true);
});

test('a worker behind a proxy gets no more jobs until it reports on one, or they have timed out', async () => {
  const { runtime, connection } = given();
  const client = new StreamedClient(connection, runtime, new UnreportedJobs(60_000, runtime));
  const pushBurst = async () => {
    for (let count = 0; count < 32; count++) await client.deliver(job);
    expect(client.takesJobs).toBe(true);
    runtime.advance(1_001);
    expect(client.takesJobs).toBe(false);
  };

  await pushBurst();
  client.unreported.reported();
  expect(client.takesJobs).toBe(true);

  await pushBurst();
  runtime.advance(60_000);
  await pushBurst();
});
