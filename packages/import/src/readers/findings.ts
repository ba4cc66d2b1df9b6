/** Everything that a reader can find wrong with a source, with its verdict and its remedy (spec 37 §2). */
import type { Finding } from '../bundle/bundle-item.js';

const OTHER_SOURCE = 'read a state dump or exported records instead';
const FULLER_SOURCE =
  'read a state dump, or complete records (from Camunda 8.8 on, these need includeEnabledRecords)';
const LET_IT_END = 'let the instance end in the source, or skip it and start it again';

const KINDS = {
  'not-at-rest': ['rejected', 'Resume the source for a moment, pause it again, and repeat the reading.'],
  'banned-instance': [
    'rejected',
    'A banned instance does not run in the source either. Skip it, and start it again.',
  ],
  incomplete: ['rejected', `Restore the missing records or read a state dump. Otherwise ${LET_IT_END}.`],
  'missing-definition': [
    'rejected',
    `Read all records again with --models and a folder that has the model, or read a state dump. Otherwise ${LET_IT_END}.`,
  ],
  'missing-instances': [
    'rejected',
    'Count again while the source is paused. If the numbers still differ, restore the missing records or read a state dump.',
  ],
  'no-evidence': ['derived', 'Read the source again with this version of Grevy.'],
  'incomplete-source': [
    'derived',
    'Restore what is missing and read again, or read another kind of source, such as a state dump.',
  ],
  'unseen-state': ['derived', `If you accept the finding, this state is lost. Otherwise ${FULLER_SOURCE}.`],
  'unseen-messages': [
    'derived',
    `Publish the messages that are still buffered again after releasing the import, or ${FULLER_SOURCE}. If the source has never had a message, publish one before you pause it.`,
  ],
  'reduced-export': ['derived', `Accept the finding if you use none of these, or ${FULLER_SOURCE}.`],
  'missing-resource': ['derived', 'Read the source again with --models and a folder that has the files.'],
  'supplied-model': [
    'derived',
    'Make sure that the file is the one that was deployed, and accept the finding.',
  ],
  'missing-start-timer': [
    'derived',
    `Deploy a new version of the process after releasing the import, or ${FULLER_SOURCE}.`,
  ],
  'migrated-loop': [
    'derived',
    'Let the instance end in the source. If you accept the finding, the present model decides whether later changes of the collection reach the running loop.',
  ],
  'migrated-event': [
    'derived',
    `Accept the finding if the event should wait as the present model says, or ${OTHER_SOURCE}.`,
  ],
  'running-agent': [
    'derived',
    "Let the agent finish in the source, or keep Camunda's connector runtime for its jobs.",
  ],
  'changing-source': [
    'derived',
    'Stop the traffic, wait until the searches no longer change, and read again.',
  ],
  'derived-subscription': [
    'derived',
    `Make sure that the variables have not changed since the element began, or ${OTHER_SOURCE}.`,
  ],
  'missing-partitions': ['derived', 'Name the records of all partitions.'],
  'gap-after-progress': [
    'derived',
    'Records may have been deleted in between. Read a source that still has the end of the last reading.',
  ],
  'uncounted-instances': [
    'derived',
    'Count the running process instances in the source, including called ones, and give the number with --running-instances.',
  ],
  'deleted-definition': ['derived', 'Delete the definition again when its instances have ended.'],
  'running-batch-operation': [
    'derived',
    'Let the batch operation end in the source, or cancel it. Its remaining items are not processed after the import.',
  ],
  'unacknowledged-message': [
    'derived',
    'Resume the source for a moment, pause it again, and repeat the reading.',
  ],
  'caught-error': [
    'derived',
    'Let the event complete in the source, or read the source with an export of Grevy.',
  ],
  'event-variables': [
    'derived',
    'Let the element go on in the source, or export the value type PROCESS_EVENT, or set the variables after the import.',
  ],
  'secret-references': [
    'derived',
    'Let the element complete in the source, or activate it again after releasing the import, so that its input mappings run.',
  ],
  'unknown-variable-kind': [
    'derived',
    'If its kind is SECRET_REFERENCE in the source, delete the imported variable and create it again with that kind.',
  ],
  'unchecked-position': [
    'derived',
    'For the cut-over, pause the source, take a snapshot, and give --positions.',
  ],
  'not-in-dump': ['rejected', 'Let the instance move on in the source, or read exported records instead.'],
  'derived-start-lock': [
    'derived',
    'Read exported records instead, or publish no start message for a running case.',
  ],
  'orphaned-rows': [
    'derived',
    'They cannot take effect in the source either, so the finding can be accepted.',
  ],
  'guessed-memberships': [
    'derived',
    'Compare the members of groups, roles and tenants with the source before releasing the import.',
  ],
  'suspended-instance': [
    'derived',
    'Resume the instance in the source, or accept that it misses these events, and that these jobs run again.',
  ],
  'unknown-assignees': ['derived', 'Give the address of Tasklist with --tasklist.'],
  'not-in-searches': [
    'derived',
    `Publish or deploy these again after releasing the import, or ${OTHER_SOURCE}.`,
  ],
  'unsearchable-state': ['rejected', `Let the instance move on in the source, or ${OTHER_SOURCE}.`],
  'job-policies': [
    'derived',
    'List them on the source with `grevy job-policy list`, and set them on the new server before releasing the import.',
  ],
  'paused-schedules': [
    'derived',
    'Run `grevy schedules pause` on the new server before releasing the import.',
  ],
  'missing-permission': ['derived', 'Read with credentials that may read everything.'],
  'derived-timer': ['derived', `Give the exact due date with --due-dates, or ${OTHER_SOURCE}.`],
  'unknown-due-date': ['rejected', `Give the due date with --due-dates, or ${OTHER_SOURCE}.`],
  'derived-completion': ['derived', `Let the ad-hoc sub-process end in the source, or ${OTHER_SOURCE}.`],
  'derived-interruption': [
    'derived',
    `Accept the finding unless a modification has activated the event sub-process. Otherwise ${OTHER_SOURCE}.`,
  ],
  'derived-step': [
    'derived',
    `Accept the finding if the instance was never migrated. Otherwise resolve the incident in the source, or ${OTHER_SOURCE}.`,
  ],
  'derived-listener': [
    'derived',
    'Let the listeners finish in the source, or use `grevy export`. If you accept the finding, a listener may run twice.',
  ],
  'derived-receipt': [
    'derived',
    'If the process should get the message again, publish it after releasing the import. A state dump and `grevy export` are exact.',
  ],
  'deployment-binding': [
    'derived',
    `Migrate the instances to a new deployment after releasing the import, or ${OTHER_SOURCE}.`,
  ],
  'unused-due-date': ['derived', 'Correct the line in the file of due dates, or remove it.'],
  'derived-start-timer': ['derived', `Give the next due date with --due-dates, or ${OTHER_SOURCE}.`],
  'derived-backoff': ['derived', `Let the job be retried in the source, or ${OTHER_SOURCE}.`],
} as const satisfies Readonly<Record<string, readonly [Finding['verdict'], string]>>;

export type FindingKind = keyof typeof KINDS;

export function finding(kind: FindingKind, reason: string): Finding {
  const [verdict, remedy] = KINDS[kind];
  return { kind, verdict, reason, remedy };
}
