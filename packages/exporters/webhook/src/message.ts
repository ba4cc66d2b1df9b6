/** The message that is posted. `text` is for people, and where chats look; `groups` is for programs. */
import type { EventGroup, EventGroups } from './event-groups.js';

export function messageBody({ groups, others }: EventGroups, partitionId: number, nowMs: number): string {
  const lines = [...groups.map(lineOf), ...(others === 0 ? [] : [`${others} × others`])];
  const head = JSON.stringify({
    type: 'grevy.events',
    timestamp: new Date(nowMs).toISOString(),
    text: lines.join('\n'),
    partitionId,
    others,
  });
  // Records are JSON already, with exact keys.
  const members = groups.map(
    ({ first, ...group }) => `${JSON.stringify(group).slice(0, -1)},"first":${first.toJson()}}`,
  );
  return `${head.slice(0, -1)},"groups":[${members.join(',')}]}`;
}

/** `3 × INCIDENT CREATED in order, element charge: JOB_NO_RETRIES: no such card` */
function lineOf({
  count,
  valueType,
  intent,
  bpmnProcessId,
  elementId,
  errorType,
  first,
}: EventGroup): string {
  const { value } = first.record;
  const errorMessage = 'errorMessage' in value ? value.errorMessage : undefined;
  const place = [bpmnProcessId && ` in ${bpmnProcessId}`, elementId && `, element ${elementId}`];
  const reason = [errorType, errorMessage].filter(Boolean).map((part) => `: ${part}`);
  return [`${count} × ${valueType} ${intent}`, ...place, ...reason].filter(Boolean).join('');
}
