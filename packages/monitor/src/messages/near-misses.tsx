/** Explains near misses: a message and a subscription that almost match, but were not correlated. */
import { HIDDEN } from '@grevy/api/search';
import { describeNearMiss, type NearMiss } from '@grevy/api/near-misses';
import { toInstance, toMessages, toProcess } from '../address.js';
import { CaseName } from '../parts/case-names.js';
import { State } from '../parts/icon.js';
import { Time } from '../parts/time.js';
import { useMessages } from './use-messages.js';

interface NearMissesProps {
  readonly misses: readonly NearMiss[];
  /**
   * A near miss is a message and a subscription that almost match. This says which of the two gets a link, since the surrounding
   * entry already shows the other.
   */
  readonly linkTo: 'message' | 'subscription';
}

export function NearMisses({ misses, linkTo }: NearMissesProps) {
  return (
    <>
      {misses.map((miss, index) => (
        <div key={index} class="near-miss">
          <State name="idle" size={10} label="Near miss" />
          <p>
            {describeNearMiss(miss)}{' '}
            {linkTo === 'message' ? <MessageLink {...miss} /> : <ReceiverLink {...miss} />}
          </p>
        </div>
      ))}
    </>
  );
}

function MessageLink({ message: { messageName, correlationKey, publishDate } }: NearMiss) {
  const key = JSON.stringify(correlationKey) === HIDDEN ? '' : correlationKey;
  return (
    <a class="link" href={toMessages({ name: messageName, key })}>
      Published <Time date={publishDate} />
    </a>
  );
}

function ReceiverLink({ subscription: { processInstanceKey, processDefinitionId, tenantId } }: NearMiss) {
  return processInstanceKey === null ? (
    <a class="link" href={toProcess(processDefinitionId, '', undefined, tenantId)}>
      View process
    </a>
  ) : (
    <a class="link" href={toInstance(processInstanceKey)}>
      Instance <CaseName instanceKey={processInstanceKey} />
    </a>
  );
}

interface MissedMessagesProps {
  readonly processInstanceKey: string;
  readonly elementInstanceKey: string | null;
  readonly messageName: string;
}

/** Shows the messages that almost matched the subscription of a waiting element, in the status panel of its process instance. */
export function MissedMessages({ processInstanceKey, elementInstanceKey, messageName }: MissedMessagesProps) {
  const subscription = useMessages({ processInstanceKey }).value?.subscriptions.find(
    (each) => each.elementInstanceKey === elementInstanceKey && each.messageName === messageName,
  );
  return <NearMisses misses={subscription?.nearMisses ?? []} linkTo="message" />;
}
