/** Builds the webhook's message. `text` is for people and is the field that chat services show. `groups` is for programs. */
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
  // Each record's own JSON is spliced in, so that its 64-bit keys stay exact.
  const members = groups.map(
    ({ first, ...group }) => `${JSON.stringify(group).slice(0, -1)},"first":${first.toJson()}}`,
  );
  return `${head.slice(0, -1)},"groups":[${members.join(',')}]}`;
}

/** Formats a group as one line, such as `3 × INCIDENT CREATED in order, element charge: JOB_NO_RETRIES: no such card`. */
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
