/**
 * Finds a JSON text that a log batch already contains, so that a repetition can be stored as a reference (ADR 244). A command's
 * events repeat its variables, so the search covers the current command and the last few texts.
 * Invariants: the result depends only on the characters, never on string identity. The total search time is linear in the length
 * of a batch's texts.
 */
import { utf8Size } from '../message-pack-size.js';

/** A range of bytes within the batch. */
export interface ByteRange {
  readonly start: number;
  readonly length: number;
}

interface WrittenText extends ByteRange {
  readonly text: string;
  /**
   * The number of remaining searches in this text. It goes down when a search for a substring fails or has to start over from the
   * beginning. The limit bounds the time that encoding a batch takes.
   */
  searchesLeft: number;
  /**
   * The character offset in this text at which the last match ended; `cursorBytes` is the same offset in bytes. The next search
   * starts there, because variables are written in the order in which their JSON document lists them.
   */
  cursor: number;
  cursorBytes: number;
}

const RECENT_TEXTS = 8;
const SEARCHES_PER_DOCUMENT = 8;
/** Only this many leading characters of a text are searched for, which bounds the cost of a search in repetitive text. */
const SEARCHED_LENGTH = 32;
/**
 * Matches a UTF-16 surrogate. A repeated text can be encoded as a byte range within an earlier document, but not if that document
 * contains a surrogate. A surrogate has different UTF-8 bytes alone and in a pair, so the byte offsets could be wrong.
 */
const SURROGATE = /[\ud800-\udfff]/;

export class SharedTexts {
  /** The recently written texts, newest first. */
  readonly #recent: WrittenText[] = [];
  /** Maps the log position of each command in the batch to the last JSON text that was encoded in that command's record. */
  readonly #ofCommands = new Map<number, WrittenText>();
  #sourcePosition = -1;
  /** The position of the command that is being written, or undefined while the record is not a command. */
  #commandPosition: number | undefined;

  /** Marks the start of a log record. The texts that are written next belong to this record. */
  beginRecord(position: number, sourcePosition: number, isCommand: boolean): void {
    this.#commandPosition = isCommand ? position : undefined;
    if (sourcePosition === this.#sourcePosition) return;
    this.#sourcePosition = sourcePosition;
    const ofSource = this.#ofCommands.get(sourcePosition);
    if (ofSource !== undefined) this.#remember(ofSource);
  }

  /**
   * Returns the byte range at which the batch already contains this text, or undefined. A text that is not itself a JSON document
   * of variables is also searched for inside the documents that were written before.
   */
  find(text: string, isDocument: boolean): ByteRange | undefined {
    for (const written of this.#recent) {
      if (written.text !== text) continue;
      this.add(text, isDocument, written);
      return written;
    }
    if (isDocument) return undefined;
    for (const written of this.#recent) {
      const part = findPart(written, text);
      if (part !== undefined) return part;
    }
    return undefined;
  }

  /** Records the range at which the batch contains a text. */
  add(text: string, isDocument: boolean, { start, length }: ByteRange): void {
    const hasParts = isDocument && (length === text.length || !SURROGATE.test(text));
    const searchesLeft = hasParts ? SEARCHES_PER_DOCUMENT : 0;
    const written = { text, start, length, searchesLeft, cursor: 0, cursorBytes: 0 };
    this.#remember(written);
    if (this.#commandPosition !== undefined) this.#ofCommands.set(this.#commandPosition, written);
  }

  #remember(written: WrittenText): void {
    const older = this.#recent.findIndex(({ start }) => start === written.start);
    if (older >= 0) this.#recent.splice(older, 1);
    if (this.#recent.unshift(written) > RECENT_TEXTS) this.#recent.pop();
  }
}

function findPart(document: WrittenText, part: string): ByteRange | undefined {
  const { text } = document;
  if (document.searchesLeft === 0 || part.length >= text.length) return undefined;
  let at = offsetOf(part, text, document.cursor);
  if (at < 0) {
    document.searchesLeft -= 1;
    at = document.cursor === 0 ? -1 : offsetOf(part, text, 0);
    if (at < 0) return undefined;
    document.cursor = document.cursorBytes = 0;
  }
  const isAscii = document.length === text.length;
  const offset = isAscii ? at : document.cursorBytes + utf8Size(text.slice(document.cursor, at));
  const length = isAscii ? part.length : utf8Size(part);
  document.cursor = at + part.length;
  document.cursorBytes = offset + length;
  return { start: document.start + offset, length };
}

/**
 * Returns the offset of `part` in `text`. Only the first occurrence of the part's prefix is checked, and the result is -1 if the
 * whole part is not there.
 */
function offsetOf(part: string, text: string, from: number): number {
  const at = text.indexOf(part.slice(0, SEARCHED_LENGTH), from);
  return at >= 0 && text.slice(at, at + part.length) === part ? at : -1;
}
