/**
 * Counts what makes two evaluations of a subexpression differ although they read the same variables. Only the difference between
 * two readings is meaningful. The counters belong to the module, because a function can outlive the evaluation that defined it.
 */
export const EFFECTS = {
  /** Random numbers, calls of the host's functions, and reads of `?`, of `partial` or of an entry that is yet to be defined. */
  unrepeatable: 0,
  /** New values that equal only themselves: context literals, functions and ranges. */
  identities: 0,
};
