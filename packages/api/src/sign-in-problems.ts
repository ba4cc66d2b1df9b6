/**
 * What the server tells a sign-in page in the query parameter `sign-in`. The page has a sentence for each problem. No text travels in
 * the URL, because anybody could write one into a link.
 */
export const SIGN_IN_PROBLEMS = [
  'expired',
  'unreachable',
  'unavailable',
  'denied',
  'unverified',
  'nameless',
  'oversized',
  'refused',
  'providerSessionOpen',
] as const;

export type SignInProblem = (typeof SIGN_IN_PROBLEMS)[number];

/** Whether the provider or the server has rejected the account, so that another account may get in. */
export function isRefusal(problem: SignInProblem): boolean {
  return ['denied', 'unverified', 'nameless', 'oversized', 'refused'].includes(problem);
}
