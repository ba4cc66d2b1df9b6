/** Where the events of a built-in inbound connector come from, as far as an element's properties say it. */
import { settingOf, type Settings } from '../frame/output.js';
import type { InboundElement } from './inbound-element.js';

interface EventSource {
  /**
   * The properties that identify the event source, such as a mailbox. Process versions with the same values share one listener,
   * because two listeners would take events from each other. If absent, versions share a listener only if all their listener
   * settings are equal.
   */
  readonly identifiedBy?: readonly string[];
  /** Returns the source's address for display. It uses the model's text, so a secret remains a placeholder. */
  address(setting: (name: string) => string, webhookUrl: string): string;
}

const WEBHOOK: EventSource = {
  address: (setting, webhookUrl) => `${webhookUrl}/inbound/${setting('inbound.context').replace(/^\/+/, '')}`,
};

/**
 * Matches a URL's query or its `user:password@` part, both of which may contain credentials. A password may contain a question
 * mark: in `//user:pa?ss@host` it belongs to the password, but in `//host:8080?a@b` it begins the query.
 */
const QUERY_OR_LOGIN = /\?.*|(?<=\/\/)(?:[^/?:]*:(?!\d+\?)[^/]*|[^/?]*)@/gs;

const MAIL_HOST = 'data.imapConfig.imapHost';
const MAIL_FOLDER = 'data.folderToListen';

const SOURCES = new Map<string, EventSource>([
  ['io.camunda:webhook:1', WEBHOOK],
  ['io.camunda:slack-webhook:1', WEBHOOK],
  [
    'io.camunda:http-polling:1',
    {
      address: (setting) =>
        (setting('url') || setting('authenticationConfiguration')).replace(QUERY_OR_LOGIN, ''),
    },
  ],
  [
    'io.camunda:connector-kafka-inbound:1',
    {
      identifiedBy: ['topic.bootstrapServers', 'topic.topicName'],
      address: (setting) => `${setting('topic.topicName')} at ${setting('topic.bootstrapServers')}`,
    },
  ],
  [
    'io.camunda:connector-email-inbound:1',
    {
      identifiedBy: [MAIL_HOST, 'authentication.username', MAIL_FOLDER],
      address: (setting) =>
        `${setting(MAIL_FOLDER)} of ${setting('authentication.username')} at ${setting(MAIL_HOST)}`,
    },
  ],
]);

export function hasKnownSource({ type }: InboundElement): boolean {
  return SOURCES.has(type);
}

export function competeForEvents(one: InboundElement, other: InboundElement): boolean {
  const names = one.type === other.type ? SOURCES.get(one.type)?.identifiedBy : undefined;
  return names?.every((name) => textOf(one.properties, name) === textOf(other.properties, name)) === true;
}

/**
 * Returns the address of an element's event source for display.
 * @param webhookUrl the public base URL in front of `/inbound`, or an empty string if it is unknown
 */
export function addressOf({ type, properties }: InboundElement, webhookUrl: string): string | undefined {
  return SOURCES.get(type)?.address((name) => textOf(properties, name), webhookUrl);
}

function textOf(properties: Settings, name: string): string {
  const text = settingOf(properties, name) ?? '';
  // INBOX is the default, and the only folder name whose case IMAP ignores.
  return name === MAIL_FOLDER && /^\s*(inbox)?\s*$/i.test(text) ? 'INBOX' : text;
}
