/** JSON Lines: one JSON text per line, separated by line feeds alone (a JSON string may hold U+2028). */
import { decodeText, markedEncoding, type MarkedEncoding, UndecodableText } from '@grevy/protocol/text';
import { ByteAccumulator } from '@grevy/runtime/memory';
import { MAX_JSON_LINE_BYTES } from '../limits.js';
import { UsageFailure } from './failure.js';

/** One line of the input, with its line number, which starts at 1. */
interface JsonLine {
  readonly number: number;
  /**
   * Decodes the line.
   * @throws UndecodableText if its bytes are not valid in the encoding
   */
  readonly text: () => string;
}

const LINE_FEEDS: Readonly<Record<MarkedEncoding, Buffer>> = {
  'utf-8': Buffer.from([0x0a]),
  'utf-16le': Buffer.from([0x0a, 0]),
  'utf-16be': Buffer.from([0, 0x0a]),
};

/** Yields each line of a stream as soon as it is complete. */
export async function* linesOf(stream: AsyncIterable<Uint8Array | string>): AsyncGenerator<JsonLine> {
  let encoding: MarkedEncoding | undefined;
  /** The bytes of the current, incomplete line. */
  const pending = new ByteAccumulator();
  let number = 0;
  for await (const chunk of stream) {
    const piece = Buffer.from(chunk);
    // In UTF-16 a line feed has two bytes, which may be split across two chunks.
    const mayEndLine = piece.includes(0x0a) || pending.bytes.at(-1) === 0x0a;
    pending.add(piece, MAX_JSON_LINE_BYTES);
    if (pending.length > MAX_JSON_LINE_BYTES) {
      throw new UsageFailure(
        `Line ${number + 1} is longer than ${MAX_JSON_LINE_BYTES} bytes (MAX_JSON_LINE_BYTES)`,
      );
    }
    if (!mayEndLine) continue;
    let rest = pending.take();
    if (number === 0) encoding = markedEncoding(rest);
    for (let end = endOfLine(rest, encoding); end > 0; end = endOfLine(rest, encoding)) {
      number++;
      yield lineOf(number, rest.subarray(0, end), encoding);
      rest = rest.subarray(end);
    }
    pending.add(rest);
  }
  const last = pending.take();
  yield lineOf(number + 1, last, encoding);
}

function lineOf(number: number, bytes: Uint8Array, encoding: MarkedEncoding | undefined): JsonLine {
  return { number, text: () => decodeText(bytes, encoding) };
}

/**
 * Returns the offset after the first line feed, or 0 if there is none. In UTF-16, a match at an odd offset is skipped, because it
 * spans two other characters.
 */
function endOfLine(bytes: Buffer, encoding: MarkedEncoding = 'utf-8'): number {
  const lineFeed = LINE_FEEDS[encoding];
  let at = bytes.indexOf(lineFeed);
  while (at % lineFeed.length > 0) at = bytes.indexOf(lineFeed, at + 1);
  return at < 0 ? 0 : at + lineFeed.length;
}

/**
 * Writes one response line to standard output for each non-empty line of standard input, in order. An invalid request gets
 * `{"failure": …}`.
 * @returns whether every line was a valid request
 */
export async function answerLines(answer: (line: string) => unknown): Promise<boolean> {
  let allUnderstood = true;
  let output = '';
  for await (const { number, text } of linesOf(process.stdin)) {
    let answered: unknown;
    try {
      const line = text();
      if (line.trim() === '') continue;
      answered = answer(line);
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof UndecodableText)) throw error;
      allUnderstood = false;
      answered = { failure: `Line ${number} is no request: ${error.message}` };
    }
    output += `${JSON.stringify(answered)}\n`;
    if (output.length > FLUSH_LENGTH) {
      await written(output);
      output = '';
    }
  }
  await written(output);
  return allUnderstood;
}

const FLUSH_LENGTH = 64 * 1024;

function written(text: string): Promise<void> {
  return new Promise((resolve, reject) => {
    process.stdout.write(text, (error) => {
      if (error) reject(error);
      else resolve();
    });
  });
}
