/** The kinds of problems that need an operator, in the order in which they are listed (ADR 301). */
export const PROBLEM_KINDS = [
  'incidents',
  'failing-jobs',
  'unserved-jobs',
  'growing-backlogs',
  'stopped-loops',
  'deadlines',
] as const;

export type ProblemKind = (typeof PROBLEM_KINDS)[number];
