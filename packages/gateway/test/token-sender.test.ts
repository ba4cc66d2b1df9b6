/** Whose token it is. */
import { expect, test } from 'vitest';
import { senderOf } from '../src/auth/claims.js';

const user = (name: string) => ({ kind: 'user', name });
const client = (name: string) => ({ kind: 'client', name });

test.each([
  ['a user of Keycloak', { preferred_username: 'mia', azp: 'monitor', sub: '0b7' }, user('mia')],
  [
    'a client of Keycloak, which has a user of its own there',
    { preferred_username: 'service-account-orders', client_id: 'orders', sub: '1c8' },
    client('orders'),
  ],
  ['a client by RFC 9068', { client_id: 'orders', sub: 'orders' }, client('orders')],
  ['a user of Auth0', { sub: 'auth0|42', azp: 'monitor' }, user('auth0|42')],
  [
    'a client of Auth0',
    { sub: 'orders@clients', azp: 'orders', gty: 'client-credentials' },
    client('orders'),
  ],
  ['a user of Okta', { sub: 'mia@example.com', cid: 'monitor', scp: ['openid'] }, user('mia@example.com')],
  ['a client of Entra ID', { sub: '2d9', appid: 'orders' }, client('orders')],
  ['a user of Entra ID without a name', { sub: '3e0', azp: 'cli', scp: 'orders.write' }, user('3e0')],
  ['a client of Okta', { sub: 'orders', cid: 'orders', scp: ['orders.write'] }, client('orders')],
  ['a client by RFC 9068 with scp', { sub: 'orders', client_id: 'orders', scp: 'write' }, client('orders')],
  ['a token that names its subject only', { sub: 'mia' }, user('mia')],
  ['a token that names nobody', { client_id: 7, sub: '' }, undefined],
])('%s', (_, claims, sender) => {
  expect(senderOf(claims)).toEqual(sender);
});
