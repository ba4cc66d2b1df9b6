// Without sign-in, a server responds only under its own names, so that no page of another site can reach it by DNS rebinding.
import { expect, test } from 'vitest';
import { refusalOfHost } from '../src/http/site-guard.js';

test.each([
  ['localhost:8080', {}, true],
  ['grevy:8080', {}, false],
  ['grevy:8080', { acceptsPrivateNames: true }, true],
  ['grevy.orders.svc', { acceptsPrivateNames: true }, true],
  ['shop.example', { acceptsPrivateNames: true }, false],
  ['shop.example', { hostNames: ['shop.example'] }, true],
  ['shop.example', { serverAddress: 'https://shop.example' }, true],
  ['shop.example', { hasSignIn: true }, true],
])('the host %s with %j is served: %s', (host, settings, isServed) => {
  const refusal = refusalOfHost({ host }, { origin: `http://${host}` }, { hostNames: [], ...settings });

  expect(refusal?.status).toBe(isServed ? undefined : 403);
});
