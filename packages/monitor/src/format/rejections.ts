/** Turns the server's rejection of an action into a message that tells the user what to do. */
import { formatCorrectionReason } from '@grevy/protocol/correction-words';
import { messageOf } from '@grevy/protocol/message-of';
import { DEFAULT_ID_PATTERN } from '@grevy/api/identity';
import { inPlainWords } from '@grevy/api/plain-words';
import { type ErrorKind, errorReasonOf } from '@grevy/protocol/error-reason';
import { isProviderOutage, LOST_RESPONSE_ADVICE, Rejection } from '../server/request.js';
import type { Need } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { alreadyDoneText } from './already-done.js';

/** What a person reads instead of an error whose wording is meant for programmers. */
const PLAIN_WORDS: Partial<Record<ErrorKind, (...values: readonly string[]) => string>> = {
  READ_FORBIDDEN: (permission = '', type = '') =>
    `You may not see this. ${texts.missingPermission(type, permission)}`,
  CHANGE_FORBIDDEN: (permission = '', type = '') =>
    `${NOT_ALLOWED} ${texts.missingPermission(type, permission)}`,
  UPGRADE_NOT_FINISHED: (_what, obstacle) =>
    `${texts.problems.upgrading} The upgrade is unfinished while ${obstacle}.`,
  CHANGED_SINCE_READ: () => texts.problems.changed,
  MOVED_SINCE_DRY_RUN: () => texts.problems.changed,
  ILLEGAL_ID: (_field, pattern) =>
    pattern === DEFAULT_ID_PATTERN
      ? 'A username or an ID may contain only the letters from A to Z without accents, digits, and the signs _ @ . + -'
      : `This server accepts only usernames and IDs that match its configured pattern ${pattern}`,
  FORMER_USER: () =>
    'A deleted user had this username, and the new user would get their tasks and requests. Choose another username, or tick that it is the same person.',
  FORMER_TENANT: () =>
    'A deleted tenant had this ID, and the new members would get its processes and instances. Choose another ID, or tick that it is the same tenant.',
};
const NOT_ALLOWED = 'You are not allowed to do this.';

export function formatRejection(error: unknown, mayModify = true): string {
  if (!(error instanceof Rejection)) return messageOf(error);
  if (isProviderOutage(error)) return texts.signIn.problems.unreachable;
  if (error.reason !== undefined) return formatCorrectionReason(error.reason, undefined, mayModify);
  if (errorReasonOf(error.message)?.kind === 'ON_HOLD') return error.message;
  const plain = plainWordsOf(error.message);
  if (plain !== undefined) return plain;
  if (error.status === 503 || error.status === 429) return 'The server is busy. Try again in a moment.';
  if (error.status === 502 || error.isUndecided) return `The response was lost. ${LOST_RESPONSE_ADVICE}`;
  if (error.status === 403) return `${NOT_ALLOWED} ${inPlainWords(error.message)}`;
  return alreadyDoneText(error.message) ?? inPlainWords(error.message);
}

export function formatProviderOutage(): string {
  return `${texts.signIn.outage.title}. ${texts.signIn.outage.effect}`;
}

export function formatMissingPermission([type, permission, id]: Need): string {
  // The resource types BATCH and SYSTEM have no IDs and are always granted for `*`, so the message names no ID.
  return texts.missingPermission(type, permission, type === 'BATCH' || type === 'SYSTEM' ? undefined : id);
}

/** Formats the rejection of a query. Unlike an action, a query has changed nothing, and the server may say why it is unavailable. */
export function formatQueryRejection({ message }: Rejection): string {
  return plainWordsOf(message) ?? inPlainWords(message);
}

function plainWordsOf(message: string): string | undefined {
  const reason = errorReasonOf(message);
  return reason && PLAIN_WORDS[reason.kind]?.(...reason.values);
}
