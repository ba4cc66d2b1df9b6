/**
 * Rewords the rejections of corrections and edits in terms of command-line options, including the rejections of an older server.
 */
import { formatCorrectionReason, isOverridable, type OptionSyntax } from '@grevy/protocol/correction-words';
import { RestFailure } from '../../rest/rest-client.js';

export const FLAG_SYNTAX: OptionSyntax = {
  refresh: (names) => names.map((name) => `--refresh ${name}`).join(' '),
  scope: (elementId) => `--variable-scope ${elementId}`,
  force: '--force',
  skipJob:
    '"grevy job-policy pause TYPE", "grevy retry JOB_KEY", "grevy complete job JOB_KEY", "grevy job-policy resume TYPE"',
};

/** The command-line flags that a server supports only from Grevy 1.6 on. */
const NEW_FLAGS = {
  set: '--set',
  unset: '--unset',
  expect: '--expect',
  force: '--force',
  ifMissing: '--if-missing',
  refreshCopies: '--refresh-copies',
} as const;

type NewOptions = { readonly [Name in keyof typeof NEW_FLAGS]?: unknown };

/**
 * Rewords a rejection so that it names the command-line flags. Reasons that involve no flag, and unknown reasons, keep the
 * server's message.
 */
export function withFlags(failure: RestFailure): RestFailure {
  const { reason, status, code } = failure;
  if (reason === undefined || !(isOverridable(reason) || reason.kind === 'AMBIGUOUS_NAME')) return failure;
  return new RestFailure(`${formatCorrectionReason(reason, FLAG_SYNTAX)} (${code})`, status, code, reason);
}

/**
 * Whether a request failed because the server is too old: the gateway does not know the route or a property, or a broker cannot
 * read the command. Such a request has changed nothing.
 */
export function isFromOlderServer({ status, message }: RestFailure, path: string): boolean {
  if (status === 400) return /Request property \[\w+\] is unknown/.test(message);
  return message.includes(status === 404 ? path : 'Finish the upgrade');
}

export function newFlagsIn(options: NewOptions): readonly string[] {
  const given: Readonly<Record<string, unknown>> = options;
  return Object.entries(NEW_FLAGS).flatMap(([name, flag]) => (given[name] === undefined ? [] : flag));
}

export function upgradeAdvice(options: NewOptions, { status, code }: RestFailure): RestFailure {
  return new RestFailure(
    `Nothing was changed. Every broker and gateway must run Grevy 1.6 for ${newFlagsIn(options).join(' and ')}. ` +
      'Until then, --variables alone replaces whole variables, also those that exist.',
    status,
    code,
  );
}
