/** The ID of a cause is a hash of its text, so it is withheld if a masked value is a part of that cause. */
import { causeOf } from '@grevy/api/error-messages';
import { HIDDEN_TEXT } from './masked-names.js';

export function causeOfMasked(maskedMessage: string): string {
  return causeOf(maskedMessage.replaceAll(HIDDEN_TEXT, '…'));
}

export function isCauseMasked(cause: string, maskedMessage: string): boolean {
  const wordsOf = (text: string) => text.replace(/[^\p{L}\d]/gu, '');
  return wordsOf(causeOfMasked(maskedMessage)) !== wordsOf(cause);
}
