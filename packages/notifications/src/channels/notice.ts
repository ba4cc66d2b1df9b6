/** The content of a notification, whatever it is about. All texts are plain, and each channel escapes them for its receiver. */
import { MAX_NAME_LENGTH } from '../limits.js';

export interface Notice {
  /** The ID by which receivers recognize a duplicate. */
  readonly id: string;
  /** The notification's type, such as `grevy.task.new`. */
  readonly type: string;
  readonly atMs: number;
  /** A one-line summary of the notification. */
  readonly headline: string;
  /** The lines of an e-mail, whose subject is the headline. */
  readonly emailLines: readonly string[];
  /** The lines below the headline in a chat. None is empty. */
  readonly chatLines: readonly string[];
  readonly link: { readonly label: string; readonly url: string };
  /** Further fields of the webhook's format `json`. */
  readonly data: object;
}

/** White space, control characters, and the marks that reverse the direction of the text after them. */
const BREAKS = /[\s\p{Cc}\u202A-\u202E\u2066-\u2069]+/gu;

export function oneLine(text: string): string {
  const characters = Array.from(text.replace(BREAKS, ' ').trim());
  const isCut = characters.length > MAX_NAME_LENGTH;
  return characters.slice(0, MAX_NAME_LENGTH).join('') + (isCut ? '…' : '');
}

/** Returns a line with the label and the value, or no line if the value is missing. */
export function labelled(label: string, value: string | null | undefined): readonly string[] {
  const text = oneLine(value ?? '');
  return text === '' ? [] : [`${label}: ${text}`];
}
