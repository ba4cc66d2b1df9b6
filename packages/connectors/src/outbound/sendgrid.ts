/** The SendGrid connector: one call of its Mail Send API, with a text or a dynamic template (spec 34 §7). */
import { defineConnector } from '../connector.js';
import { ConnectorInputError } from '../errors.js';
import { type Input, input } from '../input.js';
import { isJsonList, isJsonObject, jsonText, plainText } from '../json.js';
import type { HttpResponse } from '../network/http-message.js';
import { attachmentsInput, readAttachments } from './attachments.js';
import { jsonBodyOf, statusError } from './provider-response.js';

const mailbox = input.object({ email: input.text, name: input.optional(input.text) });

/** Makes a group of input fields optional. The group counts as missing if all its fields are null or empty strings. */
function section<T>(read: Input<T>): Input<T | undefined> {
  return (value, path) => {
    const fields = isJsonObject(value) ? Object.values(value) : [value];
    return fields.every((field) => field === null || field === '') ? undefined : read(value, path);
  };
}

export const SENDGRID_CONNECTOR = defineConnector({
  type: 'io.camunda:sendgrid:1',
  inputs: {
    apiKey: input.text,
    apiUrl: input.optional(input.text, 'https://api.sendgrid.com'),
    from: mailbox,
    to: mailbox,
    template: section(input.object({ id: input.text, data: input.optional(input.context) })),
    content: section(
      input.object({
        subject: input.text,
        type: input.optional(input.text, 'text/plain'),
        value: input.text,
      }),
    ),
    attachments: attachmentsInput,
  },
  credentials: ['apiKey'],
  async execute({ apiKey, apiUrl, from, to, template, content, attachments }, { network, documents }) {
    const message =
      template === undefined
        ? content && { subject: content.subject, content: [{ type: content.type, value: content.value }] }
        : { template_id: template.id };
    if (message === undefined) {
      throw new ConnectorInputError(
        "Expected the element's input mappings to give 'template.id', or 'content.subject' and 'content.value'.",
      );
    }
    const files = (await readAttachments(attachments, documents)).map((file) => ({
      content: file.content.toString('base64'),
      filename: file.fileName,
      // Parameters are removed from the content type, because SendGrid rejects them.
      type: file.contentType.replace(/\s*;.*/s, ''),
      disposition: 'attachment',
    }));
    const response = await network.request({
      url: `${apiUrl.replace(/\/$/, '')}/v3/mail/send`,
      method: 'POST',
      headers: { Authorization: `Bearer ${apiKey}`, 'Content-Type': 'application/json' },
      body: jsonText({
        from,
        personalizations: [{ to: [to], ...(template?.data && { dynamic_template_data: template.data }) }],
        ...message,
        ...(files.length > 0 && { attachments: files }),
      }),
    });
    if (response.status >= 300) throw statusError('SendGrid', response, reasonOf(response));
    return { status: response.status, messageId: response.header('x-message-id') ?? null };
  },
});

function reasonOf(response: HttpResponse): string | undefined {
  const { errors } = jsonBodyOf(response);
  if (!isJsonList(errors) || errors.length === 0) return undefined;
  return errors
    .filter(isJsonObject)
    .map(({ message = '', field }) => plainText(message) + (typeof field === 'string' ? ` (${field})` : ''))
    .join('; ');
}
