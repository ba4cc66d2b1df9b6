/** Truncates a connector's error message after the status, for alerts and logs. The quoted response may contain personal data. */
import { STATUS_CODES } from 'node:http';

/**
 * Matches a status such as `POST bank.example.com responded with 400`. The reason phrase is excluded, because the server chooses
 * it.
 */
const STATUS_LINE = /(?:\b[A-Z]+ \S+(?: \(redirected to \S+\))?|The server) responded with (\d{3})\b/;

/**
 * Matches the beginning of a connector's error message, up to where it quotes a service, a database or a mail server. Ordinary
 * HTTP errors are matched by `STATUS_LINE` instead.
 */
const QUOTING_SENTENCE = new RegExp(
  [
    String.raw`responded with (?:status \d{3}|SQLSTATE \w{5})(?=:)`,
    String.raw`^The request to the MCP server \S+ failed(?=: (?:MCP error|Streamable HTTP error|SSE error|Error POSTing))`,
    String.raw`^The e-mail could not be sent through \S+ \(encryption: [\w-]+\): (?:[^\n]*?: [45]\d\d\b)`,
    '^The mail server rejected the recipients',
  ].join('|'),
);

export function withoutResponse(message: string): string {
  const sentence = QUOTING_SENTENCE.exec(message);
  const text = sentence === null ? message : message.slice(0, sentence.index + sentence[0].length);
  const line = STATUS_LINE.exec(text);
  if (line === null) return text;
  return `${text.slice(0, line.index + line[0].length)} ${STATUS_CODES[line[1] ?? ''] ?? ''}`.trimEnd();
}
