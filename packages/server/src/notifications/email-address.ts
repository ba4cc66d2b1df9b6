/** Checks that a text is a single e-mail address. A text that could add a second recipient or another header is rejected. */

/** The maximum length of an address by RFC 5321 §4.5.3.1.3, without the angle brackets. */
const MAX_ADDRESS_LENGTH = 254;

const ADDRESS = /^[^\s\p{C}@<>()[\]\\",;:]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)*$/u;

export function isEmailAddress(text: string): boolean {
  return text.length <= MAX_ADDRESS_LENGTH && ADDRESS.test(text);
}
