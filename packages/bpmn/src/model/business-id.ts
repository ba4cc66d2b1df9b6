/** The rules for a valid business id, which apply to models and commands alike (spec 30 §7.2). */
import { MAX_BUSINESS_ID_CHARACTERS } from '../limits.js';

export function businessIdViolation(businessId: string): string | undefined {
  if (businessId.length <= MAX_BUSINESS_ID_CHARACTERS) return undefined;
  const characters = Array.from(businessId).length;
  if (characters <= MAX_BUSINESS_ID_CHARACTERS) return undefined;
  return `Expected the business id to have at most ${MAX_BUSINESS_ID_CHARACTERS} characters, but it has ${characters}`;
}
