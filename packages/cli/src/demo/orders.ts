/** Generates the made-up orders of the demo. Each order is derived from its number, so every run shows the same orders. */
import { createHash } from 'node:crypto';
import type { GrevyClient } from '@grevy/client';
import { PROCESS_ID } from './fulfillment-process.js';

export const PRODUCTS = [
  { name: 'Desk lamp', price: 39 },
  { name: 'Keyboard', price: 79 },
  { name: 'Headphones', price: 129 },
  { name: 'Office chair', price: 289 },
  { name: 'Monitor', price: 349 },
  { name: 'Standing desk', price: 849 },
] as const;

/** One in this many orders has a postcode that is too short. */
const WRONG_POSTCODE_EVERY = 15;

export interface Order {
  readonly orderId: string;
  readonly product: string;
  readonly total: number;
  readonly customerType: 'new' | 'returning';
  readonly postcode: string;
}

/**
 * Returns a pseudo-random number in [0, 1) that depends only on the order number and on `aspect`, the name of what is being
 * chosen.
 */
export function chance(orderNumber: number, aspect: string): number {
  return createHash('sha256').update(`${orderNumber} ${aspect}`).digest().readUInt32BE() / 2 ** 32;
}

export function orderOf(number: number): Order {
  // Cheap products are ordered more often.
  const index = Math.floor(chance(number, 'product') ** 1.5 * PRODUCTS.length);
  const { name, price } = PRODUCTS[index] ?? PRODUCTS[0];
  const postcode = String(10_000 + Math.floor(chance(number, 'postcode') * 90_000));
  return {
    orderId: `A-${1000 + number}`,
    product: name,
    total: price,
    customerType: chance(number, 'customer') < 0.4 ? 'new' : 'returning',
    postcode: number % WRONG_POSTCODE_EVERY === 0 ? postcode.slice(0, 3) : postcode,
  };
}

/** Starts a process instance for the order, and returns its key. */
export async function placeOrder(client: GrevyClient, order: Order): Promise<string> {
  const request = { bpmnProcessId: PROCESS_ID, variables: { ...order } };
  return (await client.createProcessInstance(request)).processInstanceKey;
}

export async function payOrder(client: GrevyClient, orderId: string): Promise<void> {
  await client.publishMessage({ name: 'payment-received', correlationKey: orderId });
}

/** Returns the reason why the carrier rejects a parcel with this postcode, or undefined if the postcode is valid. */
export function postcodeProblem(postcode: unknown): string | undefined {
  // A visitor may enter the corrected postcode as a number.
  const isScalar = typeof postcode === 'string' || typeof postcode === 'number';
  if (isScalar && /^\d{5}$/.test(String(postcode))) return undefined;
  return `The variable 'postcode' must have five digits, but is ${isScalar ? `"${postcode}"` : 'missing'}`;
}
