import { expect, it } from 'vitest';
import { MemberChannel } from '../../src/bus/member-channel.js';

it('given frames under way to a side that closes, then the other one hears how many had arrived', () => {
  const underWay: Uint8Array[] = [];
  const near = new MemberChannel((frame) => void underWay.push(frame));
  const far = new MemberChannel((frame) => near.receive(frame));
  const arrived: (number | undefined)[] = [];
  near.onClosed((count) => arrived.push(count));
  for (const content of [1, 2, 3]) near.send(Uint8Array.of(content));
  for (const frame of underWay.slice(0, 2)) far.receive(frame);

  far.close();

  expect(arrived).toEqual([2]);
});

it.each([
  ['closes the channel if the last frame of its opener was lost', 1, [1]],
  ['keeps the channel if all frames have arrived', 2, []],
])('a heartbeat %s', (_, delivered, expected) => {
  const underWay: Uint8Array[] = [];
  const near = new MemberChannel((frame) => void underWay.push(frame));
  const far = new MemberChannel((frame) => near.receive(frame));
  const arrived: (number | undefined)[] = [];
  near.onClosed((count) => arrived.push(count));
  near.open();
  for (const content of [1, 2]) near.send(Uint8Array.of(content));
  near.signOfLife();

  for (const frame of [...underWay.slice(0, 1 + delivered), underWay.at(-1)]) far.receive(frame);

  expect(arrived).toEqual(expected);
});

it('takes the heartbeat of the previous release, which counts only the received frames', () => {
  const far = new MemberChannel(() => undefined);
  const heartbeat = Buffer.alloc(12);
  heartbeat.writeUInt32LE(0xffff_fffe);

  far.receive(heartbeat);

  expect(far.isClosed).toBe(false);
});
