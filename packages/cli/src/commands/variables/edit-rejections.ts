/** Rewords the rejections of corrections and edits in terms of command-line options. */
import { shellWord } from '@grevy/api/shell-word';
import { formatCorrectionReason, isOverridable, type OptionSyntax } from '@grevy/protocol/correction-words';
import { RestFailure } from '../../rest/rest-client.js';

const FLAG_SYNTAX: OptionSyntax = {
  refresh: (names) => names.map((name) => `--refresh ${shellWord(name)}`).join(' '),
  scope: (elementId) => `--variable-scope ${elementId}`,
  force: '--force',
  noRefresh: '--no-refresh-copies',
  set: (path) => `--set ${shellWord(`${path}=VALUE`)}`,
  skipRow: (loopId) => `"grevy skip KEY ROW --loop ${shellWord(loopId)}"`,
};

const KINDS_WITH_FLAGS: ReadonlySet<string> = new Set([
  'AMBIGUOUS_NAME',
  'KEPT_LOOP_ITEM',
  'TOO_MANY_SCOPES',
  'BUDGET_SPENT',
  'TOO_LARGE',
  'UNRESOLVED_PLACEHOLDER',
]);

/**
 * Rewords a rejection so that it names the command-line flags. Reasons that involve no flag, and unknown reasons, keep the
 * server's message.
 */
export function withFlags(failure: RestFailure): RestFailure {
  const { reason, status, code } = failure;
  if (reason === undefined || !(isOverridable(reason) || KINDS_WITH_FLAGS.has(reason.kind))) return failure;
  return new RestFailure(`${formatCorrectionReason(reason, FLAG_SYNTAX)} (${code})`, status, code, reason);
}
