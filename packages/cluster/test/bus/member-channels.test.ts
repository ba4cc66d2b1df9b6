// Which channel of another process counts, when that process has opened a new one.
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { MemberChannels } from '../../src/bus/member-channels.js';

/** Returns a gateway whose frames reach a broker only when the test delivers them. */
function gatewayAndBroker() {
  const runtime = new VirtualRuntime();
  const sent = [];
  let deliver;
  const open = (member, channel) => new MemberChannels({ member, channel, runtime, logger: console });
  const gateway = open('gateway', {
    publish: (subject, bytes) => sent.push({ subject, bytes }),
    subscribe: () => () => undefined,
  });
  const broker = open('broker', {
    publish: () => undefined,
    subscribe: (subject, listener) => {
      if (subject.startsWith('call.')) deliver = listener;
      return () => undefined;
    },
  });
  const received = [];
  broker.accept((channel) => channel.onBytes(([byte]) => received.push(byte)));
  const framesOf = (byte) => {
    gateway.open('broker').send(Uint8Array.of(byte));
    return sent.splice(0);
  };
  return { received, framesOf, deliver: (frames) => frames.forEach(deliver) };
}

test.each([0, 1])(
  'a request that is overtaken by a newer channel never arrives (%i early frames)',
  (early) => {
    const { received, framesOf, deliver } = gatewayAndBroker();
    const [request, inquiry] = [framesOf(1), framesOf(2)];

    deliver([...request.slice(0, early), ...inquiry, ...request.slice(early)]);

    expect(received).toEqual([2]);
  },
);
