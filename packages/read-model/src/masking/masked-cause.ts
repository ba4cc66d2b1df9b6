/**
 * Detects whether the cause of an incident (its normalized error message) contains a masked value. The cause's ID is a hash of
 * that text, so the ID must then be hidden too.
 */
import { causeOf } from '@grevy/api/error-messages';
import { HIDDEN_TEXT } from './masked-names.js';

export function causeOfMasked(maskedMessage: string): string {
  return causeOf(maskedMessage.replaceAll(HIDDEN_TEXT, '…'));
}

export function isCauseMasked(cause: string, maskedMessage: string): boolean {
  const wordsOf = (text: string) => text.replace(/[^\p{L}\d]/gu, '');
  return wordsOf(causeOfMasked(maskedMessage)) !== wordsOf(cause);
}
