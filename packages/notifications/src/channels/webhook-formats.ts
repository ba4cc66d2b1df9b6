/** The body of a webhook's request for each kind of receiver. No text of a notice may become a mention or a disguised link. */
import type { WebhookFormat } from '../settings.js';
import type { Notice } from './notice.js';

export const WEBHOOK_FORMATS: Readonly<Record<WebhookFormat, (notice: Notice) => object>> = {
  json: ({ id, type, atMs, headline, chatLines, link, data }) => ({
    id,
    type,
    timestamp: new Date(atMs).toISOString(),
    text: [...[headline, ...chatLines].map(withoutChatMarkup), link.url].join('\n'),
    link: link.url,
    ...data,
  }),

  // Slack shows `text` only in push notifications, so `blocks` has the full content. The link is not a button, because a button
  // needs a Slack app that responds to the click.
  slack: ({ headline, chatLines, link }) => ({
    text: escapeHtml(headline),
    mrkdwn: false,
    blocks: [
      ...[headline, ...chatLines].map((line) => ({
        type: 'plain_text',
        text: escapeHtml(line),
        emoji: false,
      })),
      { type: 'mrkdwn', text: `<${escapeHtml(link.url)}|${escapeHtml(link.label)}>` },
    ].map((text) => ({ type: 'section', text })),
  }),

  teams: ({ headline, chatLines, link }) => ({
    type: 'message',
    attachments: [
      {
        contentType: 'application/vnd.microsoft.card.adaptive',
        contentUrl: null,
        content: {
          $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
          type: 'AdaptiveCard',
          version: '1.2',
          body: [cardLine(headline, 'bolder'), ...chatLines.map((line) => cardLine(line, 'default'))],
          actions: [{ type: 'Action.OpenUrl', title: link.label, url: link.url }],
        },
      },
    ],
  }),

  // The message is sent as a card, because a card's HTML can be escaped, whereas the markup in Google Chat's plain `text` field
  // cannot. No extra fields are sent, because Google Chat rejects unknown ones.
  'google-chat': ({ headline, chatLines, link }) => {
    const widgets = [
      {
        textParagraph: {
          text: [`<b>${escapeHtml(headline)}</b>`, ...chatLines.map(escapeHtml)].join('<br>'),
        },
      },
      { buttonList: { buttons: [{ text: link.label, onClick: { openLink: { url: link.url } } }] } },
    ];
    return {
      fallbackText: withoutChatMarkup(headline),
      cardsV2: [{ cardId: 'notification', card: { sections: [{ widgets }] } }],
    };
  },

  // Only `text` is sent, because Mattermost would interpret a `type` field as the type of the post. The text is escaped, because
  // Mattermost always renders it as Markdown.
  mattermost: ({ headline, chatLines, link }) => ({
    text: [...[headline, ...chatLines].map(escapeMattermost), link.url].join('\n'),
  }),
};

/**
 * Builds one line of a Microsoft Teams card. It uses a `TextRun`, which does not interpret Markdown as a `TextBlock` would. A
 * zero-width space keeps Teams from evaluating `{{DATE(…)}}`.
 */
function cardLine(line: string, weight: 'bolder' | 'default'): object {
  const text = line.replace(/\{(?=\{)/g, '{\u200B');
  return { type: 'RichTextBlock', inlines: [{ type: 'TextRun', text, weight }] };
}

function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Mattermost also reads Slack's `<!channel>`. Mentions have no escape, so a zero-width space follows an `@` that begins a word. */
function escapeMattermost(line: string): string {
  return escapeHtml(line)
    .replace(/[\\`*_~[\]()#|]/g, '\\$&')
    .replace(/(?<![a-z\d])@/gi, '@\u200B');
}

/**
 * Neutralizes chat markup. Chat services read `<!channel>` and `@all` as mentions of everybody, and `<url|text>` and
 * `[text](url)` as disguised links.
 */
function withoutChatMarkup(line: string): string {
  return line
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replaceAll('](', '] (')
    .replace(/@(?=(all|channel|everyone|here)\b)/gi, '@ ');
}
