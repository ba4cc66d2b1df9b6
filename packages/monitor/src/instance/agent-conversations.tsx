/** Shows the conversations of an instance's AI agents as plain text: the prompts, the responses and the tool calls. */
import type { InstanceAt } from '@grevy/api';
import { useRef, useState } from 'preact/hooks';
import { type Model, nameIn } from '../diagram/model.js';
import { prettyJson, validationErrorOf } from '../format/json.js';
import { Icon } from '../parts/icon.js';
import { never, useQuery } from '../server/use-query.js';
import {
  type Conversation,
  type ConversationSource,
  conversationSources,
  type ShownToolCall,
  type Turn,
} from './conversations.js';
import { loadConversation } from './load-conversation.js';
import { formatQueryRejection } from '../format/rejections.js';

/**
 * How many conversations are loaded at a time. Each may cost a request, and a multi-instance agent has a conversation for each
 * item.
 */
const CONVERSATIONS_AT_ONCE = 3;

interface AgentConversationsProps {
  readonly variables: InstanceAt['variables'];
  readonly model: Model | undefined;
}

export function AgentConversations({ variables, model }: AgentConversationsProps) {
  const [shown, setShown] = useState(CONVERSATIONS_AT_ONCE);
  const sources = conversationSources(variables);
  if (sources.length === 0) return null;
  return (
    <section class="conversations" aria-label="Agent conversations">
      {sources.slice(0, shown).map((source) => (
        <AgentConversation key={source.id} source={source} model={model} />
      ))}
      {sources.length > shown && (
        <button type="button" class="link" onClick={() => setShown(shown + CONVERSATIONS_AT_ONCE)}>
          Show more conversations ({sources.length - shown})
        </button>
      )}
    </section>
  );
}

function AgentConversation({ source, model }: { source: ConversationSource; model: Model | undefined }) {
  const { value, rejection } = useQuery(
    `${source.id} ${source.revision}`,
    (signal) => loadConversation(source, signal),
    never,
  );
  // The previous revision stays on screen while the next one loads, so that expanded sections stay expanded.
  const last = useRef<Conversation | undefined>(undefined);
  last.current = rejection === undefined ? (value ?? last.current) : undefined;
  const conversation = last.current;
  return (
    <div class="conversation">
      <h2>Conversation{conversation && ` of ${nameIn(model, conversation.elementId)}`}</h2>
      <p class="soft">
        {(rejection && formatQueryRejection(rejection)) ?? (conversation && usageOf(conversation))}
      </p>
      <ol>
        {conversation?.turns.map((turn, index) => (
          <TurnItem key={index} turn={turn} />
        ))}
      </ol>
    </div>
  );
}

function usageOf({ modelCalls, tokens }: Conversation): string {
  const calls = `${modelCalls} model ${modelCalls === 1 ? 'call' : 'calls'}`;
  return tokens === 0 ? calls : `${calls}, ${tokens.toLocaleString('en')} tokens`;
}

function TurnItem({ turn: { speaker, text, fileNames, toolCalls } }: { turn: Turn }) {
  if (speaker === 'System prompt') {
    return (
      <li>
        <details>
          <summary>
            <Icon name="right" size={9} />
            <h3>{speaker}</h3>
          </summary>
          <p class="said">{text}</p>
        </details>
      </li>
    );
  }
  return (
    <li>
      <h3>{speaker}</h3>
      {text !== '' && <p class="said">{text}</p>}
      {fileNames.length > 0 && <p class="said soft">Attached: {fileNames.join(', ')}</p>}
      {toolCalls.map((call, index) => (
        <ToolCall key={index} call={call} />
      ))}
    </li>
  );
}

function ToolCall({ call }: { call: ShownToolCall }) {
  const { name, result, isError } = call;
  return (
    <details class="tool-call">
      <summary>
        <Icon name="right" size={9} />
        <span class="mono">{name}</span>
        <span class={isError ? 'outcome failed' : 'outcome soft'}>
          {isError && 'Failed: '}
          {result?.slice(0, 200) ?? 'No result yet'}
        </span>
      </summary>
      <h4>Arguments</h4>
      <pre tabIndex={0}>{prettyJson(call.arguments)}</pre>
      {result !== undefined && (
        <>
          <h4>Result</h4>
          <pre tabIndex={0}>{validationErrorOf(result) === undefined ? prettyJson(result) : result}</pre>
        </>
      )}
    </details>
  );
}
