// An address counts as verified only if one source has both the address and the verification.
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
