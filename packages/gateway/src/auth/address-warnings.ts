/** Tells the operator when rights depend on an e-mail address that the provider has not verified, or says nothing about (spec 32 §2). */
import type { MappingRule } from '@grevy/identity';
import type { Logger } from '../logger.js';
import { valuesInClaim } from './claim-path.js';
import { textInClaim } from './claims.js';
import { markOfAddressIn, trustedValuesInClaim } from './unverified-email.js';

/**
 * Advice for the operator about unverified addresses. It appears only in the log, because callers are not told about settings.
 */
export const WAY_IN_FOR_UNVERIFIED =
  'If the provider marks every address as unverified, as authentik does, and people cannot change their addresses, set grevy.security.people.ignoreEmailVerified';

export class AddressWarnings {
  /**
   * The warnings that have been logged, so that none is repeated. Warnings name no person, so there are at most two per mapping
   * rule.
   */
  readonly #logged = new Set<string>();

  /**
   * Creates the check that warns about sign-ins with unverified e-mail addresses.
   * @param areAddressesManaged whether the settings declare that users cannot change their own e-mail addresses
   */
  constructor(
    private readonly logger: Logger,
    private readonly areAddressesManaged: boolean,
  ) {}

  check(claims: object, nameClaim: string, rules: readonly MappingRule[]): void {
    this.#checkMark(claims, `The username claim '${nameClaim}'`, nameClaim, textInClaim(claims, nameClaim));
    for (const { mappingRuleId, claimName, claimValue } of rules) {
      if (!valuesInClaim(claims, claimName).includes(claimValue)) continue;
      const subject = `The mapping rule '${mappingRuleId}'`;
      if (trustedValuesInClaim(claims, claimName).includes(claimValue))
        this.#checkMark(claims, subject, claimName, claimValue);
      else
        this.#warn(
          `${subject} does not apply, because the address is marked as unverified. ${WAY_IN_FOR_UNVERIFIED}.`,
        );
    }
  }

  #checkMark(claims: object, subject: string, path: string, value: unknown): void {
    const mark = markOfAddressIn(claims, path, value);
    if (this.areAddressesManaged || mark === undefined) return;
    if (valuesInClaim(claims, mark).some((each) => each !== null)) return;
    this.#warn(
      `${subject} relies on an e-mail address, which has been accepted without the claim '${mark}'. ` +
        'Some providers, such as ZITADEL, leave that claim out for an unverified address, so anybody who can enter the address gets its rights. ' +
        "Use a claim such as 'sub' instead, or set grevy.security.people.trustUnverifiedEmail if people cannot change their addresses.",
    );
  }

  #warn(message: string): void {
    if (this.#logged.has(message)) return;
    this.#logged.add(message);
    this.logger.warn({}, message);
  }
}
