/**
 * Formats the facts about a request (a process instance that the user has started): its reference, its state, and who has its
 * current steps.
 */
import type { OwnRequest, RequestStep } from '@grevy/api';
import { State, type StateName } from '../../parts/icon.js';
import type { Names } from '../../people/names.js';
import { texts } from '../../texts/texts.js';

const SIGNS: Readonly<Record<OwnRequest['state'], StateName>> = {
  ACTIVE: 'active',
  DELAYED: 'idle',
  COMPLETED: 'done',
  CANCELED: 'cancelled',
  ENDED: 'unknown',
};

export const processOf = ({ processName, processDefinitionId }: OwnRequest) =>
  processName || processDefinitionId;

export const stepNameOf = ({ name }: Pick<RequestStep, 'name'>) => name ?? texts.requests.unnamedTask;

export const groupsOfDigits = (key: string): readonly string[] => key.match(/\d{1,4}/g) ?? [];

/**
 * Shows a request's key in groups of digits that are easy to read aloud. The groups have no spaces between them, so copying gives
 * the plain key.
 */
export function Reference({ request }: { request: OwnRequest }) {
  return (
    <span class="reference num" translate={false}>
      {groupsOfDigits(request.processInstanceKey).map((digits, index) => (
        <span key={index}>{digits}</span>
      ))}
    </span>
  );
}

export function RequestState({ request: { state } }: { request: OwnRequest }) {
  return (
    <span class="request-state">
      <State name={SIGNS[state]} size={10} label="" />
      {texts.requests.states[state]}
    </span>
  );
}

/** Says to whom a step is assigned or offered. Returns undefined if the step is not a user task. */
export function formatHolder(step: RequestStep, username: string, names: Names): string | undefined {
  const { isUserTask, assignee, candidateGroups, candidateUsers } = step;
  if (!isUserTask) return undefined;
  if (assignee === username) return texts.requests.yourTurn;
  if (assignee !== null) return texts.requests.heldBy(names.user(assignee));
  const candidates = [...candidateGroups.map(names.group), ...candidateUsers.map(names.user)];
  return candidates.length === 0 ? texts.task.nobody : texts.requests.offeredTo(candidates.join(', '));
}
