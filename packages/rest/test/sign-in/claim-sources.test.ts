// Which claims a session takes from the provider's other sources. An address counts as verified only if one source says both.
import { VirtualRuntime } from '@grevy/runtime';
import { UnsecuredJWT } from 'jose';
import { expect, it } from 'vitest';
import { addedClaimsOf, ClaimSources } from '../../src/sign-in/claim-sources.js';

const GATEWAY = { settings: { authentication: { mode: 'identity' } } };
const tokenWith = (claims) => new UnsecuredJWT({ sub: 'mia', ...claims }).encode();

it.each([
  [{}, { email: 'a', email_verified: true, picture: 'unused' }, { email: ['a'], email_verified: [true] }],
  [{ email: 'a' }, { email: 'a', email_verified: true }, { email_verified: [true] }],
  [{ email: 'a' }, { email: 'b', email_verified: true }, {}],
  [{ email_verified: true }, { email: 'b' }, { email: ['b'], email_verified: [] }],
])('completes the token %j with the UserInfo %j', async (claims, userInfo, added) => {
  const sources = new ClaimSources(GATEWAY, 'groups', async () => userInfo, new VirtualRuntime());

  const supplement = await sources.supplementFor({ access: tokenWith(claims), id: tokenWith({}) }, 'access');

  expect(addedClaimsOf(supplement)).toEqual(added);
});

it('takes no claim from the ID token of another subject, and expects none later', async () => {
  const sources = new ClaimSources(GATEWAY, 'groups', async () => ({ groups: ['a'] }), new VirtualRuntime());
  const tokens = { access: tokenWith({}), id: tokenWith({ sub: 'oli', groups: ['admins'] }) };

  expect(await sources.supplementFor(tokens, 'access')).toEqual({ claims: [], isComplete: true });
});
