// Which messages count as meant for a subscription, and what is said about them.
import { expect, it } from 'vitest';
import { describeNearMiss, nearMisses } from '../src/messages/near-misses.js';

const at = (minute: number) => new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString();
const ADDRESS = { messageName: 'payment-received', correlationKey: 'A-1', tenantId: 't' };
const MESSAGE = { ...ADDRESS, publishDate: at(10), expiryDate: at(20), rejection: null, receivers: [] };
const PLACE = { processDefinitionId: 'order', processInstanceKey: '1', elementInstanceKey: '2' };
const WAITING = { ...ADDRESS, ...PLACE, elementId: 'pay', openDate: at(5), closeDate: null };
const START = { correlationKey: null, processInstanceKey: null, elementInstanceKey: null };
const OTHER = { ...PLACE, processInstanceKey: '3', elementInstanceKey: '4' };

const missOf = (message: object, subscription: object) =>
  nearMisses([{ ...MESSAGE, ...message }], [{ ...WAITING, ...subscription }])[0];

it.each([
  [{}, {}, undefined],
  [{ receivers: [PLACE] }, { closeDate: at(10) }, undefined],
  [{ correlationKey: 'a-1' }, {}, ['KEY_CASE']],
  [{ correlationKey: 'a-1' }, { closeDate: at(6) }, undefined],
  [{ correlationKey: 'a-1', receivers: [OTHER] }, {}, undefined],
  [{ correlationKey: 'a-1\n', tenantId: 'u' }, {}, ['KEY_WHITESPACE', 'KEY_CASE', 'OTHER_TENANT']],
  [{ correlationKey: '"A-1"' }, {}, ['KEY_QUOTES']],
  [{ correlationKey: '042.0' }, { correlationKey: '42' }, ['KEY_NUMBER']],
  [{ correlationKey: '' }, {}, ['NO_KEY']],
  [{ correlationKey: 'B-7' }, {}, ['OTHER_KEY']],
  [{ messageName: 'PaymentRecieved' }, {}, ['SIMILAR_NAME']],
  [{ messageName: 'shipped' }, {}, ['OTHER_NAME']],
  [{ messageName: 'shipped', correlationKey: 'a-1' }, {}, undefined],
  [{ rejection: 'DUPLICATE_ID' }, {}, ['DUPLICATE_ID']],
  [{}, { openDate: at(30) }, ['EXPIRED_BEFORE']],
  [{}, { closeDate: at(8) }, ['SENT_AFTER']],
  [{ receivers: [OTHER] }, {}, ['TAKEN']],
  [{}, START, ['START_LOCKED']],
  [{}, { ...START, openDate: at(15) }, ['START_DEPLOYED_LATER']],
  [{ messageName: 'shipped' }, START, undefined],
])('a message with %j and a subscription with %j: %j', (message, subscription, reasons) => {
  expect(missOf(message, subscription)?.reasons).toEqual(reasons);
});

it('shows invisible characters, and by how long a message was missed', () => {
  expect(describeNearMiss(missOf({ correlationKey: 'A-1\u200b' }, {}))).toContain("has 'A-1\\u{200b}'");
  expect(describeNearMiss(missOf({}, { openDate: at(30) }))).toContain('expired 10 min before');
});
