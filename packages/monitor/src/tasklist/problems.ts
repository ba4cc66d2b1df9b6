/** Turns the errors of task actions into messages for business users, without keys or engine jargon. */
import { messageOf } from '@grevy/protocol/message-of';
import { Rejection, Unreachable } from '../server/request.js';
import { texts } from '../texts/texts.js';

const DENIED = /was denied by Task Listener(?:\. Reason to deny: '(.*)')?/s;
const FORM_MISMATCH = /Expected the variables to match the form, but (.*)/s;

export function formatProblem(error: unknown): string {
  const { problems } = texts;
  if (error instanceof Unreachable) return problems.unreachable;
  if (!(error instanceof Rejection)) return messageOf(error);
  const denial = DENIED.exec(error.message);
  if (denial !== null) return problems.denied(denial[1] ?? '');
  const [, details] = FORM_MISMATCH.exec(error.message) ?? [];
  if (details !== undefined) return problems.formMismatch(details, details.match(/(?<=^'|; ')[^']+/g) ?? []);
  if (error.status === 409 && error.message.includes('already been assigned')) return problems.taken;
  if (error.status === 409 && error.message.includes('but it is in state')) return problems.busy;
  if (error.status === 404 && error.message.includes('user task')) return problems.ended;
  const byStatus: Readonly<Record<number, string>> = {
    403: problems.forbidden,
    413: problems.tooLarge,
    429: problems.unreachable,
    502: problems.unreachable,
    503: problems.unreachable,
    504: problems.slow,
  };
  return byStatus[error.status] ?? error.message;
}
