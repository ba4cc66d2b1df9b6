/** Which texts are single e-mail addresses. A text that could name a second recipient or another header is none. */

/** RFC 5321 §4.5.3.1.3, without the angle brackets. */
const MAX_ADDRESS_LENGTH = 254;

const ADDRESS = /^[^\s\p{C}@<>()[\]\\",;:]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)*$/u;

export function isEmailAddress(text: string): boolean {
  return text.length <= MAX_ADDRESS_LENGTH && ADDRESS.test(text);
}
