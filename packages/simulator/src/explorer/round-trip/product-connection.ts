/** Connects the import tool to the simulated product, authenticated as the administrator. */
import { ServerConnection } from '@grevy/import';
import { ADMINISTRATOR, type Json, type Product, type RestRequest } from '../product.js';

export function connectionTo(product: Product): ServerConnection {
  let elapsedMs = 0;
  return new ServerConnection({
    async send({ method, path, body }) {
      const request: RestRequest = {
        api: 'rest',
        operation: `${method} ${path}`,
        ...(typeof body === 'string' && { body: JSON.parse(body) as Json }),
      };
      const { status, body: result } = await product.call(ADMINISTRATOR, request);
      const text = result === null ? '' : typeof result === 'string' ? result : JSON.stringify(result);
      return { status: Number(status), body: Buffer.from(text) };
    },
    async pause(delayMs) {
      elapsedMs += delayMs;
      await product.advance(0);
    },
    monotonicMs: () => elapsedMs,
  });
}
