/** How an append ends that the stream does not confirm. `log-on-nats.system.test.ts` has the appends to a real server. */
import { EventEmitter, on } from 'node:events';
import { expect, test } from 'vitest';
import { LeaderRequests } from '../src/jetstream/leader-requests.js';

function connected() {
  const events = new EventEmitter();
  const replies: string[] = [];
  const connection = {
    isClosed: () => false,
    publish: (_subject, _bytes, { reply }) => replies.push(reply),
    subscribe: (subject, { callback }) =>
      events.on(subject.startsWith('_INBOX.') ? 'response' : 'election', callback),
    async *status() {
      for await (const [type] of on(events, 'status')) yield { type };
    },
  };
  const requests = new LeaderRequests(connection, 'log');
  return {
    events,
    send: (timeoutMs = 60_000) => requests.send('log', Uint8Array.of(1), undefined, timeoutMs),
    respond: (index, message) => events.emit('response', null, { subject: replies[index], ...message }),
  };
}

test('a response that comes after its timeout does not confirm the next append', async () => {
  const { send, respond, events } = connected();
  await expect(send(1)).rejects.toThrow('timeout');
  const next = send();

  events.emit('status', 'ping');
  await new Promise(setImmediate);
  respond(0, { data: 'late' });
  respond(1, { data: 'its own' });

  expect(await next).toBe('its own');
});

test.each([
  ['no responders', ({ respond }) => respond(0, { headers: { code: 503 } })],
  ['the stream has a new leader', ({ events }) => events.emit('election', null, {})],
  ['the connection is lost', ({ events }) => events.emit('status', 'disconnect')],
  ['connection is lost', ({ events }) => events.emit('status', 'close')],
])('an append ends before its timeout with "%s"', async (reason, cause) => {
  const stream = connected();
  const sent = stream.send();

  cause(stream);

  await expect(sent).rejects.toThrow(reason);
});
