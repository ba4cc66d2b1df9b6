// What a broker does with the jobs that a gateway has not acknowledged. It yields a job whose push is answered with false.
import { BusClient, BusServer, makeKey, VALUE_TYPES } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test, vi } from 'vitest';
import { MemberChannels } from '../../src/bus/member-channels.js';
import { natsChannel } from '../../src/cluster-channel.js';
import { CHANNEL_SILENCE_MS, GONE_AFTER_MS } from '../../src/limits.js';
import { reportNoResponders } from '../mock-brokers.js';
import { MockNats } from '../mock-nats.js';

/** Returns a gateway with a job stream. One job has arrived there, and the gateway has not acknowledged it. */
function gatewayWithJob() {
  const [nats, runtime] = [new MockNats(), new VirtualRuntime()];
  const channel = natsChannel(nats, '');
  const [broker, gateway] = ['b', 'g'].map((member) => new MemberChannels({ member, channel, runtime }));
  const openJobStream = vi.fn(() => ({ close: vi.fn() }));
  broker.accept((accepted) => new BusServer(accepted, runtime, { openJobStream }));
  const opened = gateway.open('b');
  new BusClient(opened, runtime, {}).openJobStream({ jobType: 'pay' }, () => new Promise(() => {}));
  runtime.advance(0);
  const answers = {};
  const push = (name: string) => {
    const job = { key: makeKey(1, 1), job: VALUE_TYPES.JOB.value.create({ type: 'pay' }) };
    openJobStream.mock.calls[0][1](job, (isTaken) => (answers[name] = isTaken));
    runtime.advance(0);
  };
  push('arrived');
  const cut = () => vi.spyOn(nats, 'publish').mockImplementation(() => {});
  return { nats, runtime, opened, answers, push, cut };
}

test('keeps the leases of a gateway that is cut off, but pushes it no more jobs', () => {
  const { runtime, answers, push, cut } = gatewayWithJob();
  cut();

  push('unknown');
  runtime.advance(GONE_AFTER_MS);
  push('unsent');
  expect(answers).toEqual({ unsent: false });
  runtime.advance(CHANNEL_SILENCE_MS);

  expect(answers).toEqual({ arrived: true, unknown: true, unsent: false });
});

test('yields the jobs that have not arrived at a gateway that closes its channel', () => {
  const { opened, answers, push, cut } = gatewayWithJob();
  const outage = cut();
  push('lost');
  outage.mockRestore();

  opened.close();

  expect(answers).toEqual({ arrived: true, lost: false });
});

test('yields at once the jobs that NATS cannot deliver, because their gateway has exited', () => {
  const { nats, answers, push } = gatewayWithJob();
  for (const each of nats.subscriptions) if (each.filter.includes('.g.')) each.unsubscribe();
  reportNoResponders(nats);

  push('undelivered');

  expect(answers).toEqual({ arrived: true, undelivered: false });
});
