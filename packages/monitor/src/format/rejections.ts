/** Turns the server's rejection of an action into a message that tells the user what to do. */
import { formatCorrectionReason } from '@grevy/protocol/correction-words';
import { messageOf } from '@grevy/protocol/message-of';
import { inPlainWords } from '@grevy/api/plain-words';
import { LOST_RESPONSE_ADVICE, Rejection } from '../server/request.js';
import type { Need } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { alreadyDoneText } from './already-done.js';

export function formatRejection(error: unknown, mayModify = true): string {
  if (!(error instanceof Rejection)) return messageOf(error);
  if (error.reason !== undefined) return formatCorrectionReason(error.reason, undefined, mayModify);
  if (error.status === 503 && error.message.startsWith('The server is on hold')) return error.message;
  if (error.status === 503 || error.status === 429) return 'The server is busy. Try again in a moment.';
  if (error.status === 502) return `The response was lost. ${LOST_RESPONSE_ADVICE}`;
  if (error.status === 403) return `You are not allowed to do this. ${error.message}`;
  return alreadyDoneText(error.message) ?? inPlainWords(error.message);
}

export function formatMissingPermission([type, permission, id]: Need): string {
  // The resource types BATCH and SYSTEM have no IDs and are always granted for `*`, so the message names no ID.
  return texts.missingPermission(type, permission, type === 'BATCH' || type === 'SYSTEM' ? undefined : id);
}
