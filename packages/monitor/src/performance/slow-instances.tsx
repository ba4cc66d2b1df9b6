/** A list of slow instances, each with the elements at which it spent the most time. */
import type { SlowInstance } from '@grevy/api';
import { toInstance } from '../address.js';
import { durationText } from '../format/times.js';
import { Key } from '../parts/key.js';
import { Time } from '../parts/time.js';
import { Section } from './section.js';

interface SlowInstancesProps {
  readonly title: string;
  readonly processDefinitionId: string;
  readonly instances: readonly SlowInstance[];
  /** A sentence that describes the list, or says that it is empty. */
  readonly note: string;
}

export function SlowInstances({ title, processDefinitionId, instances, note }: SlowInstancesProps) {
  const csv = [
    ['Key', 'Business ID', 'Version', 'Started (UTC)', 'Duration (ms)', 'Slowest element', 'Time there (ms)'],
    ...instances.map(
      ({ processInstanceKey, businessId, version, startDate, durationMs, elements: [first] }) => [
        processInstanceKey,
        businessId,
        version,
        startDate,
        durationMs,
        first?.name ?? first?.elementId ?? null,
        first?.durationMs ?? null,
      ],
    ),
  ];
  return (
    <Section title={title} processDefinitionId={processDefinitionId} csv={csv}>
      <p class="soft">{note}</p>
      <ol class="slow">
        {instances.map((instance) => (
          <SlowRow key={instance.processInstanceKey} instance={instance} />
        ))}
      </ol>
    </Section>
  );
}

function SlowRow({ instance }: { instance: SlowInstance }) {
  const { processInstanceKey, businessId, version, startDate, durationMs, elements } = instance;
  // Shows the slowest element, and any other element that took at least 1% of the instance's duration.
  const notable = elements.filter((element, index) => index === 0 || element.durationMs >= durationMs / 100);
  return (
    <li>
      <b class="num">{durationText(durationMs)}</b>
      <p>
        <a class="link" href={toInstance(processInstanceKey)}>
          {businessId ?? <Key value={processInstanceKey} />}
        </a>{' '}
        <span class="soft">
          version {version}, started <Time date={startDate} />
        </span>
      </p>
      <ul>
        {notable.map(({ elementId, name, durationMs }) => (
          <li key={elementId}>
            <a href={toInstance(processInstanceKey, { element: elementId })}>
              <span class="num">{durationText(durationMs)}</span> <span class="soft">at</span>{' '}
              {name ?? elementId}
            </a>
          </li>
        ))}
        {instance.hasUnreadElements && (
          <li class="soft">This instance is too large to include all its elements.</li>
        )}
      </ul>
    </li>
  );
}
