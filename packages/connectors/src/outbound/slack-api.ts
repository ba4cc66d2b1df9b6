/** A client of Slack's Web API, which also finds users and channels by name. */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorError } from '../errors.js';
import type { DocumentContent } from '../gateway/documents.js';
import { isJsonList, isJsonObject, plainText } from '../json.js';
import { SLACK_PAGE_ITEMS } from '../limits.js';
import type { Network } from '../network/network.js';
import { jsonBodyOf, statusError } from './provider-response.js';

type Arguments = Readonly<Record<string, JsonValue | undefined>>;

/** Matches a channel id. It cannot match a channel's name, because names have no capital letters. */
const CHANNEL_ID = /^[CDG][A-Z\d]+$/;

export class SlackApi {
  #users: Promise<readonly JsonObject[]> | undefined;

  constructor(
    private readonly network: Network,
    private readonly url: string,
    private readonly token: string,
  ) {}

  /** Sends a form, which every method takes. Slack reports most errors with status 200 and `ok: false`. */
  async call(method: string, args: Arguments): Promise<JsonObject> {
    const form = new URLSearchParams();
    for (const [name, value] of Object.entries(args)) {
      if (value !== undefined) form.set(name, plainText(value));
    }
    const response = await this.network.request({
      url: `${this.url.replace(/\/$/, '')}/${method}`,
      method: 'POST',
      headers: { Authorization: `Bearer ${this.token}`, 'Content-Type': 'application/x-www-form-urlencoded' },
      body: form.toString(),
    });
    if (response.status >= 300) throw statusError('Slack', response);
    const body = jsonBodyOf(response);
    if (body.ok === true) return body;
    const code = textAt(body, 'error') || 'invalid_response';
    const needed = textAt(body, 'needed');
    const advice = needed === '' ? '' : ` The token needs the scope ${needed}.`;
    throw new ConnectorError(`Slack rejected ${method}: ${code}.${advice}`, {
      code,
      variables: { response: { body } },
    });
  }

  /**
   * Returns the id of a Slack user.
   * @param user `@name`, an e-mail address or an id
   */
  async userId(user: string): Promise<string> {
    if (!user.includes('@')) return user;
    if (!user.startsWith('@')) {
      return textAt(await this.call('users.lookupByEmail', { email: user }), 'user', 'id');
    }
    const users = await (this.#users ??= this.#list('users.list', 'members'));
    // Only the handle is unique, so it is tried first. An ambiguous name is an error, so that no message goes to the wrong
    // person.
    for (const field of [['name'], ['real_name'], ['profile', 'display_name']]) {
      const found = users.filter((each) => each.deleted !== true && textAt(each, ...field) === user.slice(1));
      if (found.length === 1) return textAt(found[0], 'id');
      if (found.length > 1) {
        throw new ConnectorError(`Several Slack users are named ${user}. Use an e-mail address or an id.`, {
          code: 'user_ambiguous',
        });
      }
    }
    throw new ConnectorError(`Slack has no user ${user}.`, { code: 'users_not_found' });
  }

  /**
   * Returns the id of a Slack channel.
   * @param channel a name, with or without `#`, or an id
   */
  async channelId(channel: string): Promise<string> {
    if (CHANNEL_ID.test(channel)) return channel;
    const channels = await this.#list('conversations.list', 'channels', {
      types: 'public_channel,private_channel',
      exclude_archived: true,
    });
    const found = channels.find(({ name }) => name === channel.replace(/^#/, ''));
    if (found !== undefined) return textAt(found, 'id');
    throw new ConnectorError(`Slack has no channel ${channel} that the token can see.`, {
      code: 'channel_not_found',
    });
  }

  /** Uploads a file. It stays invisible until `files.completeUploadExternal` is called with the result. */
  async upload({ content, fileName }: DocumentContent): Promise<JsonObject> {
    const target = await this.call('files.getUploadURLExternal', {
      filename: fileName,
      length: content.length,
    });
    const response = await this.network.request({
      url: textAt(target, 'upload_url'),
      method: 'POST',
      headers: { 'Content-Type': 'application/octet-stream' },
      body: content,
    });
    if (response.status >= 300) throw statusError('Slack', response);
    return { id: textAt(target, 'file_id'), title: fileName };
  }

  async #list(method: string, field: string, args: Arguments = {}): Promise<readonly JsonObject[]> {
    const items: JsonObject[] = [];
    let cursor: string | undefined;
    do {
      const page = await this.call(method, { ...args, limit: SLACK_PAGE_ITEMS, cursor });
      const found = page[field];
      if (isJsonList(found)) items.push(...found.filter(isJsonObject));
      cursor = textAt(page, 'response_metadata', 'next_cursor');
    } while (cursor !== '');
    return items;
  }
}

/** Returns the string at a path, or an empty string if there is none. */
export function textAt(value: JsonValue | undefined, ...path: readonly string[]): string {
  const found = path.reduce((parent, name) => (isJsonObject(parent) ? parent[name] : undefined), value);
  return typeof found === 'string' ? found : '';
}
