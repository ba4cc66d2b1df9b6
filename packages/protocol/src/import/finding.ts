/** Why something is not imported exactly as the source has it (spec 37 §6). */

/** A derived value may be accepted. What is rejected can only be skipped. */
export const FINDING_VERDICTS = ['derived', 'rejected'] as const;

export interface ImportFinding {
  /** Names the rule, such as `not-at-rest`. */
  readonly kind: string;
  readonly verdict: (typeof FINDING_VERDICTS)[number];
  readonly reason: string;
  readonly remedy: string;
}
