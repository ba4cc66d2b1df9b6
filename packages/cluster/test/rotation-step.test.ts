/** Who switches to a new cluster secret, and when. */
import { expect, test } from 'vitest';
import { nextRotationStep } from '../src/secret/rotation-step.js';

const READY = { hasSwitched: false, isSettled: true };
const SWITCHED = { hasSwitched: true, isSettled: true };
const UNSETTLED = { hasSwitched: true, isSettled: false };
const SILENT = undefined;
const ABSENT = null;
const NAMES = ['broker-0', 'broker-1', 'broker-2', 'gateway-a'];

test.each([
  ['broker-0', [READY, READY, READY, READY], 'switch'],
  ['broker-0', [READY, READY, ABSENT, READY], 'broker-2 to connect'],
  ['broker-0', [READY, READY, READY, SILENT], 'gateway-a to get the same new secret'],
  ['broker-1', [READY, READY, READY, READY], 'broker-0 to switch'],
  ['broker-1', [UNSETTLED, READY, READY, READY], 'broker-0 to catch up'],
  ['broker-1', [SWITCHED, READY, SILENT, READY], 'switch'],
  ['gateway-a', [SWITCHED, SWITCHED, READY, READY], 'broker-2 to switch'],
  ['gateway-a', [SWITCHED, SWITCHED, SWITCHED, READY], 'switch'],
  ['gateway-a', [ABSENT, ABSENT, ABSENT, READY], 'a broker to connect'],
  ['broker-0', [SWITCHED, SWITCHED, SWITCHED, READY], 'gateway-a to switch'],
  ['broker-0', [SWITCHED, ABSENT, SWITCHED, SWITCHED], 'broker-1 to connect'],
  ['broker-0', [SWITCHED, SWITCHED, SILENT, SWITCHED], 'finish'],
])('%s in case %#: the next step follows from the states of all', (name, states, expected) => {
  const peers = new Map(
    NAMES.map((each, index) => [each, states[index]]).filter(([, state]) => state !== ABSENT),
  );
  const own = peers.get(name);
  peers.delete(name);
  const members = name === 'gateway-a' ? [] : NAMES.slice(0, 3);
  const hasBegun = states.some((state) => state?.hasSwitched);

  const step = nextRotationStep({ name, own, hasBegun, members, peers });

  expect(step.reason ?? step.kind).toBe(expected);
});
