// Values as a company has them. Each random ID changes another page of the history's index, which repeated values do not.
import { randomInt, randomUUID } from 'node:crypto';

const oneOf = (...values) => values[randomInt(values.length)];
const word = () => randomInt(2 ** 40).toString(36);
const text = (length) => Array.from({ length: Math.round(length / 9) }, word).join(' ');

export const randomAmount = () => randomInt(400_000) / 100;
export const randomCustomer = () => ({ id: randomUUID(), name: text(18), city: word() });
export const randomNote = () => text(430);

export const halfAKilobyte = () =>
  JSON.stringify({ customer: randomUUID(), note: randomNote(), amount: randomAmount() });

export const randomFields = (count) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`field${index}`, word()]));

/** Thirteen variables. */
export const randomOrder = () =>
  JSON.stringify({
    orderId: randomUUID(),
    customerId: randomUUID(),
    email: `${word()}@example.com`,
    name: text(18),
    address: { street: `${word()} ${randomInt(200)}`, zip: String(randomInt(10_000, 99_999)), city: word() },
    amount: randomAmount(),
    currency: oneOf('EUR', 'USD', 'CHF'),
    country: oneOf('DE', 'FR', 'US', 'CH', 'NL'),
    channel: oneOf('web', 'app', 'store'),
    status: 'NEW',
    quantity: randomInt(1, 10),
    isExpress: randomInt(4) === 0,
    orderedAt: new Date().toISOString(),
  });
