// What the log says when rights depend on an e-mail address (spec 32 §2).
import { expect, it } from 'vitest';
import { AddressWarnings } from '../src/auth/address-warnings.js';
import { claimsForRights, trustedValuesInClaim } from '../src/auth/unverified-email.js';
import { SILENT } from '../src/logger.js';

const email = 'boss@example.com';

function warningsFor(claims: object, { nameClaim = 'sub', ruleClaim = 'email', areManaged = false } = {}) {
  const lines: string[] = [];
  const warnings = new AddressWarnings({ ...SILENT, warn: (_, line) => void lines.push(line) }, areManaged);
  const rules = [{ mappingRuleId: 'boss', name: '', claimName: ruleClaim, claimValue: email }];
  for (const sub of ['mia', 'oli']) warnings.check({ sub, ...claims }, nameClaim, rules);
  return lines;
}

it.each([
  [{ email }, {}, /^The mapping rule 'boss' relies on .* without the claim 'email_verified'/],
  [{ email, email_verified: [] }, {}, /without the claim 'email_verified'/],
  [{ email, upn: email }, { ruleClaim: 'upn' }, /without the claim 'email_verified'/],
  [{ user: { email } }, { ruleClaim: 'user.email' }, /without the claim 'user.email_verified'/],
  [{ email: 'mia@example.com' }, { nameClaim: 'email' }, /^The username claim 'email' relies on/],
  [{ email, email_verified: false }, {}, /'boss' does not apply.*people\.ignoreEmailVerified/],
  [{ email, email_verified: false }, { areManaged: true }, /people\.ignoreEmailVerified/],
])('warns once of %j with %j', (claims, options, line) => {
  expect(warningsFor(claims, options)).toEqual([expect.stringMatching(line)]);
});

it.each([
  [{ email, email_verified: true }, { nameClaim: 'email' }],
  [{ email }, { areManaged: true }],
  [{ email }, { ruleClaim: 'groups' }],
  [{ email, sub: email }, { ruleClaim: 'sub' }],
])('does not warn of %j with %j', (claims, options) => {
  expect(warningsFor(claims, options)).toEqual([]);
});

it('ignores a negative mark only with the setting of its own', () => {
  const claims = { user: { email, email_verified: 'false' } };
  const trusted = (settings) => trustedValuesInClaim(claimsForRights(claims, settings), 'user.email');

  expect(trusted({ trustsUnverifiedEmail: true })).toEqual([]);
  expect(trusted({ ignoresEmailVerified: true })).toEqual([email]);
});
