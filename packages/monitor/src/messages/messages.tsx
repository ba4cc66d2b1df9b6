/**
 * The messages screen, which helps to find out why a message was not correlated. It shows published messages beside waiting
 * subscriptions, and the pairs that nearly match.
 */
import type { ListedMessage, MessageOverview, MessageState } from '@grevy/api';
import { quoted } from '@grevy/api/near-misses';
import type { ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { entryOf, formatUnknownKind } from '@grevy/api/unknown-kind';
import { setQuery, toInstance } from '../address.js';
import { chooseTenant } from '../dialogs/choose-tenant.js';
import { PublishMessage } from '../dialogs/event-dialogs.js';
import { CaseName, CaseNames } from '../parts/case-names.js';
import { State, type StateName } from '../parts/icon.js';
import { Permitted } from '../parts/permitted.js';
import { openDialog } from '../parts/stage.js';
import { Time } from '../parts/time.js';
import { WriteButton } from '../parts/write-button.js';
import { NEEDS } from '../sign-in/needs.js';
import { CurrentUser } from '../sign-in/permissions.js';
import { NearMisses } from './near-misses.js';
import { useMessages } from './use-messages.js';
import { useTyped } from '../parts/use-typed.js';
import { QueryStatus } from '../parts/query-status.js';

/** The number of entries in each list: `FEW` at first, and `MANY` after "Show more". */
const FEW = 50;
const MANY = 500;

const STATES: Readonly<Record<MessageState, { readonly word: string; readonly sign: StateName }>> = {
  CORRELATED: { word: 'Correlated', sign: 'done' },
  BUFFERED: { word: 'Buffered', sign: 'wait' },
  EXPIRED: { word: 'Expired', sign: 'cancelled' },
  REJECTED: { word: 'Rejected', sign: 'incident' },
};

export function Messages({ query }: { query: URLSearchParams }) {
  const given = (name: string) => query.get(name) ?? undefined;
  const filter = {
    messageName: given('name'),
    correlationKey: given('key'),
    state: given('state')?.toUpperCase(),
  };
  const [limit, setLimit] = useState(FEW);
  const { value, rejection } = useMessages({ ...filter, limit });
  const isFiltered = filter.messageName !== undefined || filter.correlationKey !== undefined;
  const more = (
    <p class="nothing">
      {limit === FEW ? (
        <button type="button" class="link" onClick={() => setLimit(MANY)}>
          Show more
        </button>
      ) : (
        `Showing the latest ${MANY}. Search by name or key for older ones.`
      )}
    </p>
  );
  return (
    <main class="messages-page">
      <MessageFilter query={query} />
      <QueryStatus value={value} rejection={rejection} />
      <CaseNames keys={value && instanceKeysIn(value)}>
        <div class="message-lists">
          <section aria-labelledby="sent">
            <h2 id="sent">Published</h2>
            <Permitted needs={NEEDS.readPublishedMessages()} denial="You cannot view published messages.">
              <ul>
                {value?.messages.map((message, index) => (
                  <Sent key={message.messageKey ?? index} {...message} />
                ))}
              </ul>
              {value?.messages.length === 0 && (
                <p class="nothing">
                  {isFiltered || filter.state !== undefined
                    ? 'No messages match the filter.'
                    : 'No messages yet.'}
                </p>
              )}
              {value?.hasMoreMessages === true && more}
            </Permitted>
          </section>
          <section aria-labelledby="waiting">
            <h2 id="waiting">Waiting instances</h2>
            <Permitted needs={NEEDS.readInstances(undefined)} denial="You cannot view waiting instances.">
              <ul>
                {value?.subscriptions.map((each) => (
                  <Waiting key={`${each.elementInstanceKey} ${each.messageName}`} {...each} />
                ))}
              </ul>
              {value?.subscriptions.length === 0 && (
                <p class="nothing">No instances are waiting for {isFiltered ? 'a matching' : 'a'} message.</p>
              )}
              {value?.hasMoreSubscriptions === true && more}
            </Permitted>
          </section>
        </div>
      </CaseNames>
    </main>
  );
}

function instanceKeysIn({ messages, subscriptions }: MessageOverview): readonly (string | null)[] {
  const missed = messages.flatMap(({ nearMisses }) => nearMisses.map(({ subscription }) => subscription));
  return [...subscriptions, ...messages.flatMap(({ receivers }) => receivers), ...missed].map(
    ({ processInstanceKey }) => processInstanceKey,
  );
}

function MessageFilter({ query }: { query: URLSearchParams }) {
  const [name, setName] = useTyped(query.get('name') ?? '');
  const [key, setKey] = useTyped(query.get('key') ?? '');
  const typed = { name, key };
  const user = useContext(CurrentUser);
  const publishIn = (tenantId: string) =>
    openDialog(<PublishMessage messageName={typed.name} correlationKey={typed.key} tenantId={tenantId} />);
  const field = (value: string, onChange: (value: string) => void, label: string) => (
    <input
      class="small"
      aria-label={label}
      placeholder={label}
      spellcheck={false}
      value={value}
      onInput={({ currentTarget }) => onChange(currentTarget.value)}
    />
  );
  return (
    <form
      class="title-bar"
      onSubmit={(event) => {
        event.preventDefault();
        setQuery(typed);
      }}
    >
      <h1>Messages</h1>
      {field(name, setName, 'Message name')}
      {field(key, setKey, 'Correlation key')}
      <select
        aria-label="State"
        value={query.get('state') ?? ''}
        onChange={({ currentTarget }) => setQuery({ ...typed, state: currentTarget.value })}
      >
        <option value="">All states</option>
        {Object.entries(STATES).map(([state, { word }]) => (
          <option key={state} value={state.toLowerCase()}>
            {word}
          </option>
        ))}
      </select>
      <button type="submit">Search</button>
      <div class="end">
        <WriteButton
          needs={NEEDS.publishMessage(undefined)}
          onClick={() => chooseTenant(user, 'Continue', publishIn)}
        >
          Publish…
        </WriteButton>
      </div>
    </form>
  );
}

interface EntryProps {
  readonly sign: StateName;
  readonly messageName: string;
  readonly correlationKey: string;
  readonly tenantId: string;
  readonly date: string;
  readonly children: ComponentChildren;
}

function Entry({ sign, messageName, correlationKey, tenantId, date, children }: EntryProps) {
  return (
    <li data-row tabIndex={-1}>
      <State name={sign} size={11} label="" />
      <div>
        <p class="address">
          <b>{messageName}</b>
          {correlationKey === '' ? <span class="soft">no key</span> : <code>{quoted(correlationKey)}</code>}
          {tenantId !== '<default>' && <span class="soft">{tenantId}</span>}
          <span class="soft num when">
            <Time date={date} />
          </span>
        </p>
        {children}
      </div>
    </li>
  );
}

function Sent(message: MessageOverview['messages'][number]) {
  const { state, nearMisses, publishDate } = message;
  return (
    <Entry
      {...message}
      sign={entryOf(STATES, state, (word) => ({ word, sign: 'unknown' as const })).sign}
      date={publishDate}
    >
      <p class="soft">
        <Outcome {...message} />
      </p>
      <NearMisses misses={nearMisses} linkTo="subscription" />
    </Entry>
  );
}

function Outcome({ state, receivers, rejection, messageId, publishDate, expiryDate }: ListedMessage) {
  switch (state) {
    case 'CORRELATED':
      return (
        <>
          Correlated
          {receivers.map(({ processDefinitionId, processInstanceKey, elementInstanceKey }) => (
            <span key={processInstanceKey}>
              {elementInstanceKey === null ? ' · started ' : ' · reached '}
              <InstanceLink process={processDefinitionId} instanceKey={processInstanceKey} />
            </span>
          ))}
        </>
      );
    case 'BUFFERED':
      return (
        <>
          Buffered until <Time date={expiryDate} />
        </>
      );
    case 'EXPIRED':
      return expiryDate === publishDate ? (
        <>Expired immediately: no instance was waiting, and the time to live was 0</>
      ) : (
        <>
          Expired <Time date={expiryDate} /> without reaching an instance
        </>
      );
    case 'REJECTED':
      return (
        <>
          Rejected:{' '}
          {rejection === 'DUPLICATE_ID'
            ? `duplicate message ID ${quoted(messageId)}`
            : 'no instance was waiting'}
        </>
      );
    default:
      return <>{formatUnknownKind(state)}</>;
  }
}

function Waiting(subscription: MessageOverview['subscriptions'][number]) {
  const { correlationKey, processDefinitionId, processInstanceKey, elementId, openDate, nearMisses } =
    subscription;
  return (
    <Entry {...subscription} correlationKey={correlationKey ?? ''} sign="active" date={openDate}>
      <p class="soft">
        <InstanceLink process={processDefinitionId} instanceKey={processInstanceKey ?? ''} /> at {elementId}
      </p>
      <NearMisses misses={nearMisses} linkTo="message" />
    </Entry>
  );
}

function InstanceLink({ process, instanceKey }: { process: string; instanceKey: string }) {
  return (
    <a class="link" href={toInstance(instanceKey)}>
      {process} <CaseName instanceKey={instanceKey} />
    </a>
  );
}
