/**
 * All limits of the DMN package, and the failure message for each. The XML reader limits the size and nesting of a file, and the
 * FEEL package limits expressions and their evaluation.
 */

/** Longest chain of decisions, or of business knowledge models, that require each other. */
export const MAX_REQUIREMENT_DEPTH = 200;

/** Decisions and invoked business knowledge models that one evaluation may record. */
export const MAX_EVALUATED_DECISIONS = 100_000;

/**
 * An evaluation records the values of inputs and outputs for auditing. This is what each recorded value costs in the evaluation's
 * budget, on top of the cost of the value itself.
 */
export const AUDITED_VALUE = { steps: 8, bytes: 256 } as const;

/** The steps charged for turning a business knowledge model into a function, or for binding a context entry. */
export const BINDING_STEPS = 4;

export const LIMIT_FAILURES = {
  requirementDepth: `Invalid DMN model: Requirements are nested more than ${MAX_REQUIREMENT_DEPTH} levels deep.`,
  evaluatedDecisions: `more than ${MAX_EVALUATED_DECISIONS} decisions and business knowledge models were evaluated`,
} as const;
