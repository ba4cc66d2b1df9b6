/**
 * Plans the restart of an ended process instance from its history and its model (spec 30 §7.6, ADR 320). The preview and the real
 * restart use the same pure function.
 * Invariant: apart from missed events, work is repeated or lost only if it was in progress or the request allows it.
 * If the history cannot prove this, the plan refuses the restart.
 */
import type { RestartDifference, RestartRefusal, RestartSource } from '@grevy/api';
import { type ExecutableProcess, readDeployedBpmn, SEMANTICS_LEVELS } from '@grevy/bpmn';
import {
  EMPTY_DOCUMENT,
  invariant,
  isKey,
  type JsonDocument,
  type RestartInstruction,
} from '@grevy/protocol';
import { completedActivitiesOf } from './compensations.js';
import { Findings, wholeValuesOf } from './findings.js';
import { restoredElementsOf } from './restored-elements.js';
import { listChangesSince, listMissedMessages } from './since-cancellation.js';
import { listSkipsFromBeginning, restoredSkipNotesOf } from './skipped-rows.js';
import type { Cancellation, RestartFacts } from './step.js';

export interface RestartInput extends RestartFacts {
  readonly model: { readonly id: string; readonly base64: string };
}

type Start = Pick<
  RestartInstruction,
  | 'elements'
  | 'completedActivities'
  | 'startEventId'
  | 'startEventVariables'
  | 'hasFirstVariables'
  | 'skipNotes'
  | 'sourceKeys'
>;

export interface RestartPlan {
  /**
   * The variables with which the new instance is created. Later changes of variables are applied afterwards, together with the
   * restored elements in `start`.
   */
  readonly variables: JsonDocument;
  readonly start: Start;
  readonly elementIds: readonly string[];
  readonly differences: readonly RestartDifference[];
  readonly refusals: readonly RestartRefusal[];
}

const NO_START: Start = {
  elements: [],
  completedActivities: [],
  startEventId: '',
  startEventVariables: EMPTY_DOCUMENT,
  hasFirstVariables: false,
  skipNotes: [],
  sourceKeys: [],
};

export function planRestart({ model, ...facts }: RestartInput): RestartPlan {
  const { source } = facts;
  const findings = new Findings();
  listChangesSince(facts, findings);
  const process = processOf(model);
  let planned: Pick<RestartPlan, 'start' | 'elementIds'> = { start: NO_START, elementIds: [] };
  if (source.gap !== null) findings.refuse('INCOMPLETE_HISTORY', null, source.gap);
  else if (process === undefined) findings.refuse('INCOMPLETE_HISTORY', null, 'Its model cannot be read.');
  else if (source.from === 'BEGINNING') planned = fromBeginning(source, process, findings);
  else planned = fromCancellation({ ...facts, process, findings });
  for (const id of facts.rerunElementIds)
    if (process?.elementsById.has(id) === false)
      findings.refuse('REJECTED', null, `Its process has no element '${id}' that could run again.`);
  checkWholeInstance(facts, findings);
  const { differences, refusals } = findings;
  return { variables: wholeValuesOf(source.firstVariables), ...planned, differences, refusals };
}

/**
 * Parses the process with the newest semantics level that accepts it, because the history does not record the level that it was
 * deployed with.
 */
function processOf({ id, base64 }: RestartInput['model']): ExecutableProcess | undefined {
  const resource = { name: id, bytes: Buffer.from(base64, 'base64') };
  for (const level of Object.values(SEMANTICS_LEVELS).toReversed()) {
    const read = readDeployedBpmn(resource, level);
    if (read.ok) return read.processes.find((each) => each.id === id);
  }
  return undefined;
}

function fromBeginning(
  source: RestartSource,
  process: ExecutableProcess,
  findings: Findings,
): Pick<RestartPlan, 'start' | 'elementIds'> {
  findings.documentOf(source.firstVariables);
  findings.differs(
    'STEPS_REPEATED',
    null,
    'Every step runs again, including those that the source has done.',
  );
  findings.differs(
    'VARIABLES_RESET',
    null,
    'The variables get their first values again, so all later corrections of variables are dropped.',
  );
  listSkipsFromBeginning(source, findings);
  const event = startEventOf(source, process);
  if (event === undefined) {
    findings.refuse(
      'START_INSTRUCTIONS',
      null,
      source.continuation === null
        ? 'It did not begin at a start event that its version has, so its beginning is unknown.'
        : 'It went on from a canceled instance, and lacks the data with which that one began.',
    );
    return { start: NO_START, elementIds: [] };
  }
  const start =
    event === process.noneStartEvent
      ? NO_START
      : {
          ...NO_START,
          startEventId: event.id,
          startEventVariables: findings.documentOf(source.firstElement?.variables ?? []),
        };
  return { start, elementIds: [event.id] };
}

function startEventOf(
  { continuation, firstElement, isMigrated, messageLock }: RestartSource,
  { startEvents, noneStartEvent }: ExecutableProcess,
): ExecutableProcess['noneStartEvent'] {
  if (continuation !== null) return continuation.hasFirstVariables ? noneStartEvent : undefined;
  const onlyStart = startEvents.length === 1 ? noneStartEvent : undefined;
  if (firstElement === null) return onlyStart;
  if (firstElement.type !== 'START_EVENT') return undefined;
  const event = startEvents.find(({ id }) => id === firstElement.elementId);
  if (!isMigrated || (event !== undefined && event !== noneStartEvent)) return event;
  // A migrated instance may have begun at a start event that only its old process version has. The restart can use the none start
  // event instead, but would lose the old event's variables and message correlation key. So this is allowed only if there were
  // neither.
  return firstElement.variables.length === 0 && messageLock === null ? (event ?? onlyStart) : undefined;
}

function fromCancellation(cancellation: Cancellation): Pick<RestartPlan, 'start' | 'elementIds'> {
  const { source, process, findings } = cancellation;
  const { elements, rerunKeys } = restoredElementsOf(cancellation);
  const activities = completedActivitiesOf(cancellation, rerunKeys);
  const completedActivities = activities.map(({ elementId, scopeIndex }) => ({ elementId, scopeIndex }));
  const skipNotes = restoredSkipNotesOf(cancellation, rerunKeys);
  const sourceKeys =
    skipNotes.length === 0 ? [] : [...source.elements, ...activities].map(({ key }) => key).filter(isKey);
  listMissedMessages(cancellation);
  listNeedlessReruns(cancellation);
  const event = startEventOf(source, process);
  const hasFirstVariables =
    event !== undefined &&
    event === process.noneStartEvent &&
    source.firstVariables.every(([, value]) => value !== null);
  if (source.wasSuspended) {
    findings.differs(
      'SUSPENDED',
      null,
      'The source was suspended, but the new instance runs. It gets no event that waited for the resumption.',
    );
  }
  const elementIds = elements.flatMap(({ elementId, phase, sequenceFlowIds }) => [
    ...(phase === 'RUNNING_CHILDREN' ? [] : [elementId]),
    ...sequenceFlowIds.flatMap((id) => {
      const flow = process.elementsById.get(id);
      return flow?.elementType === 'SEQUENCE_FLOW' ? flow.target.id : [];
    }),
  ]);
  if (findings.refusals.length === 0) {
    // These checks guard against a faulty plan. For example, the engine would treat a plan without elements as a restart from the
    // beginning, and repeat every step.
    invariant(elements[0]?.elementId === process.id, 'Expected a restart to restore its process first');
    invariant(
      elements.length === source.elements.length,
      'Expected a restart to restore every canceled element',
    );
    invariant(
      elements.every(
        ({ scopeIndex }, index) =>
          index === 0 || (scopeIndex < index && elements[scopeIndex]?.phase === 'RUNNING_CHILDREN'),
      ),
      'Expected each restored element to follow its running scope',
    );
  }
  const start = { ...NO_START, elements, completedActivities, hasFirstVariables, skipNotes, sourceKeys };
  return { start, elementIds: [...new Set(elementIds)] };
}

/** A request for many instances names each element that any of them has to run again, so a needless one is no refusal. */
function listNeedlessReruns({ rerunElementIds, process, findings }: Cancellation): void {
  const rerunIds = findings.differences.flatMap(({ kind, elementId }) =>
    kind === 'STEP_RERUN' ? elementId : [],
  );
  for (const id of rerunElementIds)
    if (process.elementsById.has(id) && !rerunIds.includes(id))
      findings.differs('STEP_NOT_RERUN', id, `'${id}' was not partly done, so naming it changes nothing.`);
}

function checkWholeInstance(
  { source: { hasRuntimeInstructions, isMigrated } }: RestartFacts,
  findings: Findings,
): void {
  if (hasRuntimeInstructions)
    findings.refuse(
      'START_INSTRUCTIONS',
      null,
      'It was created with runtime instructions, which a restart cannot repeat.',
    );
  if (isMigrated) {
    findings.differs(
      'MIGRATED',
      null,
      'The source was migrated. The new instance follows its last version, also where the source had kept a job type, form or event of an earlier one.',
    );
  }
}
