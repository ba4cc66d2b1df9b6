/** The Slack connector: posts messages, creates channels, invites, reacts and pins (spec 34 §7). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { defineConnector } from '../connector.js';
import { ConnectorError } from '../errors.js';
import type { Documents } from '../gateway/documents.js';
import { type Input, input, invalidInput } from '../input.js';
import { isJsonList, isJsonObject } from '../json.js';
import { attachmentsInput, readAttachments } from './attachments.js';
import { SlackApi, textAt } from './slack-api.js';

type Method = (data: JsonValue, slack: SlackApi, documents: Documents) => Promise<JsonObject>;

const trimmed: Input<string> = (value, path) => input.text(value, path).trim();

/** Reads a message's timestamp, which is its id. If it was given as a number, its trailing zeros are restored. */
const timestamp: Input<string> = (value, path) =>
  typeof value === 'number' ? value.toFixed(6) : trimmed(value, path);

/**
 * Reads a message's blocks. It also accepts `{blocks: […]}`, as Slack's Block Kit Builder gives it. A string is passed on as JSON
 * for Slack to check.
 */
const blocks: Input<JsonValue> = (value, path) => {
  const list = isJsonObject(value) ? value.blocks : value;
  if (isJsonList(list) || (typeof list === 'string' && list !== '')) return list;
  throw invalidInput(path, 'a list of blocks', value);
};

const users: Input<readonly string[]> = (value, path) => {
  const names = isJsonList(value) ? input.list(input.text)(value, path) : input.text(value, path).split(',');
  return names.map((name) => name.trim()).filter((name) => name !== '');
};

const postMessage: Method = async (data, slack, documents) => {
  const given = input.object({
    channel: trimmed,
    thread: input.optional(timestamp),
    messageType: input.optional(input.choice('plainText', 'messageBlock')),
    text: input.optional(input.text),
    blockContent: input.json,
    documents: attachmentsInput,
  })(data, 'data');
  const hasBlocks =
    given.messageType === undefined
      ? given.text === undefined && given.blockContent !== null
      : given.messageType === 'messageBlock';
  const content = hasBlocks
    ? { blocks: blocks(given.blockContent, 'data.blockContent'), text: given.text }
    : { text: input.text(given.text ?? null, 'data.text') };
  const recipient = await slack.userId(given.channel);
  const files: JsonObject[] = [];
  for (const file of await readAttachments(given.documents, documents)) files.push(await slack.upload(file));

  const posted = await slack.call('chat.postMessage', {
    channel: recipient,
    thread_ts: given.thread,
    ...content,
  });
  const channel = textAt(posted, 'channel');
  if (files.length > 0) {
    await slack
      .call('files.completeUploadExternal', { files, channel_id: channel, thread_ts: given.thread })
      .catch((error: unknown) => {
        throw new ConnectorError(
          `The message was posted without its documents, and a retry would post it again. ${messageOf(error)}`,
          { code: 'documents_not_shared', retries: 0, cause: error },
        );
      });
  }
  return { ts: textAt(posted, 'ts'), channel, message: postedMessageOf(posted.message ?? null) };
};

/** Adds `appID` and `botID` to a posted message, because models expect Slack's `app_id` and `bot_id` under those names. */
function postedMessageOf(message: JsonValue): JsonValue {
  if (!isJsonObject(message)) return message;
  return { ...message, appID: message.app_id ?? null, botID: message.bot_id ?? null };
}

const createChannel: Method = async (data, slack) => {
  const { newChannelName, visibility } = input.object({
    newChannelName: trimmed,
    visibility: input.choice('PUBLIC', 'PRIVATE'),
  })(data, 'data');
  return channelOf(
    await slack.call('conversations.create', { name: newChannelName, is_private: visibility === 'PRIVATE' }),
  );
};

const invite: Method = async (data, slack) => {
  const given = input.object({
    channelType: input.optional(input.choice('channelId', 'channelName')),
    channelId: input.optional(trimmed),
    channelName: input.json,
    users,
  })(data, 'data');
  const isById =
    given.channelType === undefined ? given.channelId !== undefined : given.channelType === 'channelId';
  const channel = isById
    ? trimmed(given.channelId ?? null, 'data.channelId')
    : await slack.channelId(trimmed(given.channelName, 'data.channelName'));
  const ids = await Array.fromAsync(given.users, (user) => slack.userId(user));
  return channelOf(await slack.call('conversations.invite', { channel, users: ids.join(',') }));
};

function channelOf(body: JsonObject): JsonObject {
  return { channel: { id: textAt(body, 'channel', 'id'), name: textAt(body, 'channel', 'name') } };
}

/** Returns the arguments `channel` and `timestamp`, which identify a Slack message. */
async function messageIn(data: JsonValue, slack: SlackApi): Promise<JsonObject> {
  const given = input.object({ channel: trimmed, timestamp })(data, 'data');
  return { channel: await slack.channelId(given.channel), timestamp: given.timestamp };
}

const addReaction: Method = async (data, slack) => {
  const { emoji } = input.object({ emoji: trimmed })(data, 'data');
  return slack.call('reactions.add', {
    ...(await messageIn(data, slack)),
    name: emoji.replace(/^:|:$/g, ''),
  });
};

const METHODS = {
  'chat.postMessage': postMessage,
  'conversations.create': createChannel,
  'conversations.invite': invite,
  'reactions.add': addReaction,
  'pins.add': async (data, slack) => slack.call('pins.add', await messageIn(data, slack)),
  'pins.remove': async (data, slack) => slack.call('pins.remove', await messageIn(data, slack)),
} satisfies Record<string, Method>;

export const SLACK_CONNECTOR = defineConnector({
  type: 'io.camunda:slack:1',
  inputs: {
    token: input.text,
    apiUrl: input.optional(input.text, 'https://slack.com/api'),
    method: input.choice(
      'chat.postMessage',
      'conversations.create',
      'conversations.invite',
      'reactions.add',
      'pins.add',
      'pins.remove',
    ),
    data: input.json,
  },
  credentials: ['token'],
  execute({ token, apiUrl, method, data }, { network, documents }) {
    return METHODS[method](data, new SlackApi(network, apiUrl, token), documents);
  },
});
