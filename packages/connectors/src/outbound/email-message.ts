/** The message of the e-mail connector, from the inputs below `data.smtpAction` (spec 34 §7). */
import type { SendMailOptions } from 'nodemailer';
import addressparser from 'nodemailer/lib/addressparser';
import { ConnectorInputError } from '../errors.js';
import type { Documents } from '../gateway/documents.js';
import { type Input, input, invalidInput } from '../input.js';
import { isJsonList, plainText } from '../json.js';
import { attachmentsInput, readAttachments } from './attachments.js';

export interface Mailbox {
  readonly name: string;
  readonly address: string;
}

/** Rejects a text with a line break, which would let a variable add headers or recipients. */
function singleLine(text: string, subject: string): string {
  if (!/[\r\n\0]/.test(text)) return text;
  throw new ConnectorInputError(`${subject} has a line break, which the headers of an e-mail cannot hold.`);
}

/** The text of one header. */
const headerText: Input<string> = (value, path) => singleLine(input.text(value, path), `The input '${path}'`);

/** Reads e-mail addresses from a list or a comma-separated string. Each may have a name, as in `"Doe, Jo" <jo@example.com>`. */
const mailboxes: Input<Mailbox[]> = (value, path) => {
  const texts = (isJsonList(value) ? value : [value]).filter((each) => each !== null && each !== '');
  return texts
    .flatMap((each) => addressparser(headerText(each, path), { flatten: true }))
    .map(({ name, address }) => {
      // If the comma between two addresses is missing, the parser reads the second as a display name, and that recipient would
      // get no mail.
      const hasLostAddress = name.includes('@') && !texts.some((each) => plainText(each).includes('<'));
      if (/^.+@[^\s@]+$/.test(address) && !hasLostAddress) return { name, address };
      throw invalidInput(path, 'e-mail addresses, as a list or with commas between them', value);
    });
};

const sender: Input<Mailbox> = (value, path) => {
  const [first, ...others] = mailboxes(value, path);
  if (first === undefined || others.length > 0) throw invalidInput(path, 'one e-mail address', value);
  return first;
};

const headers: Input<Record<string, string>> = (value, path) => {
  const entries = Object.entries(input.context(value, path)).filter(([, each]) => each !== null);
  return Object.fromEntries(
    entries.map(([name, each]) => {
      if (!/^[!-9;-~]+$/.test(name)) throw invalidInput(path, 'a context whose keys are header names', value);
      return [name, singleLine(plainText(each), `The header '${name}'`)];
    }),
  );
};

export const messageInput = input.object({
  from: sender,
  to: mailboxes,
  cc: mailboxes,
  bcc: mailboxes,
  headers: input.optional(headers, {}),
  subject: input.optional(headerText, ''),
  contentType: input.optional(input.choice('PLAIN', 'HTML', 'MULTIPART'), 'PLAIN'),
  body: input.optional(input.text),
  htmlBody: input.optional(input.text),
  attachments: attachmentsInput,
});

/**
 * Composes the message from strings and bytes only, because the library would read a file or a URL for an object with `path` or
 * `href`.
 */
export async function composeMessage(
  { contentType, body, htmlBody, attachments, ...fields }: ReturnType<typeof messageInput>,
  documents: Documents,
): Promise<SendMailOptions> {
  if (fields.to.length + fields.cc.length + fields.bcc.length === 0) {
    throw invalidInput('data.smtpAction.to', 'an e-mail address', null);
  }
  const required = (name: string, text: string | undefined): string =>
    input.text(text ?? null, `data.smtpAction.${name}`);
  return {
    ...fields,
    ...(contentType !== 'HTML' && { text: required('body', body) }),
    ...(contentType !== 'PLAIN' && { html: required('htmlBody', htmlBody) }),
    attachments: (await readAttachments(attachments, documents)).map((attachment) => ({
      content: attachment.content,
      filename: singleLine(attachment.fileName, 'The file name of an attachment'),
      contentType: singleLine(attachment.contentType, 'The content type of an attachment'),
    })),
  };
}
