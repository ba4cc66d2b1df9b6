/**
 * PROCESS_INSTANCE_MODIFICATION MODIFY: a client activates and terminates elements of a running process instance
 * (spec 11 §11.16), and moves tokens (spec 30 §9).
 */
import type { ExecutableProcess } from '@grevy/bpmn';
import {
  documentEntries,
  keyToText,
  NO_KEY,
  utf8Size,
  type ActivateInstruction,
  type JsonDocument,
  type Key,
  type RecordOf,
  type ValueOf,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { conflictRejectionOf } from '@grevy/protocol/migration-conflicts';
import { activatedElement } from '../../behaviours/tokens/activatable-elements.js';
import { activateInScopes, waitsForListeners } from '../../behaviours/tokens/element-activation.js';
import { fireInclusiveJoins } from '../../behaviours/tokens/inclusive-join.js';
import { isInterruptedByInstruction } from '../../behaviours/instances/runtime-instructions.js';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import { dryRun } from '../../kernel/dry-run.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { COMPACT_RECORD_BYTES } from '../../limits.js';
import { limitedErrorMessage } from '../job/error-message.js';
import { findProcessInstance } from '../../permissions/find-process-instance.js';
import { guarded, onProcess } from '../../permissions/guarded.js';
import { type ElementInstance, isTerminating } from '../../state/element-instance.js';
import { changedSinceRead } from '../expected-fields.js';
import type { CommandHandler } from '../handler.js';
import { canRepairInParts, startRepair } from '../process-instance-repair/repair.js';
import { deadEndsOf } from './dead-ends.js';
import {
  ConflictRejection,
  rejectionOf,
  TerminatedTargetScopeError,
  UnacceptedConflictsError,
} from './modification-errors.js';
import { modificationViolation, terminableInstance } from './modification-rules.js';
import { conflictsOfMove } from './move-conflicts.js';
import { arriveAtJoins, type Activation } from './moves-onto-joins.js';
import { dropCutOffTriggers, dropReplacedInterruptions, dropUntakenTriggers } from './pending-triggers.js';
import { type ResolvedInstructions, resolveInstructions } from './resolve-instructions.js';
import { skipStartListeners, subscribeForTerminatedStartEvents } from './skipped-starts.js';
import { isEmpty, terminateInstances } from './terminate-instructions.js';

type Modification = ValueOf<'PROCESS_INSTANCE_MODIFICATION'>;
type Command = RecordOf<'PROCESS_INSTANCE_MODIFICATION'>;

export interface ModifiedInstances {
  readonly root: ElementContext<ExecutableProcess>;
  /**
   * The element instances whose keys are given in terminate instructions. They may belong to other process instances of the same
   * tenant.
   */
  readonly named: readonly ElementInstance[];
}

/** Finds the instances that a modification or its dry run concerns, and names the permissions that it needs. */
export const MODIFIED_INSTANCES = {
  find(processing: Processing, { value }: Command): ModifiedInstances | Rejection {
    const root = findRoot(processing, value.processInstanceKey);
    if (root === undefined) {
      return notFound(
        `Expected to modify process instance but no process instance found with key '${keyToText(value.processInstanceKey)}'`,
      );
    }
    const named = value.terminateInstructions.flatMap(
      ({ elementInstanceKey }) => terminableInstance(processing.state, root.key, elementInstanceKey) ?? [],
    );
    return { root, named };
  },
  needs: ({ root, named }: ModifiedInstances) =>
    [root, ...named].map(({ value }) => onProcess('MODIFY_PROCESS_INSTANCE', value)),
};

export const modifyProcessInstance: CommandHandler<'PROCESS_INSTANCE_MODIFICATION'> = guarded<
  'PROCESS_INSTANCE_MODIFICATION',
  ModifiedInstances
>({
  ...MODIFIED_INSTANCES,
  process(processing, { root }, { value }) {
    const modification = { state: processing.state, process: root.process, value };
    const resolved = resolveInstructions(modification);
    const violation = modificationViolation(modification, resolved);
    if (violation !== undefined) {
      processing.rejectAndRespond('INVALID_ARGUMENT', violation);
      return;
    }
    // Only the keys of one partition tell which is newer, so a key from elsewhere must not pass as a high one.
    const isOwn =
      processing.state.elementInstances.get(value.maxSourceKey)?.value.processInstanceKey === root.key;
    const isUnseen = (key: Key) => !isOwn || key > value.maxSourceKey;
    if (value.maxSourceKey !== NO_KEY && resolved.moves.some(({ source }) => isUnseen(source.key)))
      return processing.rejectWith(
        changedSinceRead(`process instance with key '${keyToText(root.key)}'`, 'tokens'),
      );
    if (value.activateInstructions.length + resolved.moves.length > 0) {
      const ending = whyEnding(root);
      if (ending !== undefined) {
        processing.rejectAndRespond(
          'INVALID_STATE',
          `Expected to modify instance of process '${root.process.id}' but ${ending}`,
        );
        return;
      }
    }
    if (value.rejectsConflicts && resolved.moves.length > 0) applyUnlessConflicting(root, value, resolved);
    else applyModification(root, value, resolved);
  },

  onError(processing, { value }, error) {
    const rejection = rejectionOf(processing, value, error);
    if (rejection !== undefined) processing.rejectWith(rejection);
    return rejection !== undefined;
  },

  onTooLarge(processing, command) {
    const { value } = command;
    const key = value.processInstanceKey;
    const rejection = tryModification(processing, command) ?? unsplittable(processing, value);
    if (rejection !== undefined) {
      processing.rejectWith(rejection);
      return true;
    }
    const valueType = 'PROCESS_INSTANCE_MODIFICATION';
    // The modification is applied later, in several batches, each with its own MODIFIED event. An additional MODIFIED event is
    // written now, because the audit log looks for a command's outcome only in the batch that processes the command.
    processing.event(valueType, 'MODIFIED', key, {
      ...value,
      activateInstructions: [],
      terminateInstructions: [],
    });
    startRepair(
      processing,
      processing.state.instanceOf(key),
      { type: valueType, value },
      { valueType, intent: 'MODIFIED', key, value },
    );
    return true;
  },
});

/**
 * Applies a modification without a size limit and rolls it back, because some violations show only while it is applied. Returns
 * its rejection, if it has one.
 */
export function tryModification(processing: Processing, command: Command): Rejection | undefined {
  try {
    const [first] = dryRun(processing, (dry) => modifyProcessInstance.process(dry, command));
    return first?.recordType === 'COMMAND_REJECTION'
      ? new Rejection(first.rejectionType, limitedErrorMessage(first.rejectionReason))
      : undefined;
  } catch (error) {
    return (
      rejectionOf(processing, command.value, error) ?? new Rejection('INVALID_ARGUMENT', messageOf(error))
    );
  }
}

/** Returns a rejection if a modification that is too large for one batch cannot be applied in parts either. */
function unsplittable(processing: Processing, value: Modification): Rejection | undefined {
  const { processInstanceKey: key, activateInstructions, moveInstructions } = value;
  const eachFits = [...activateInstructions, ...moveInstructions].every((each) =>
    fitsIntoPart(processing, each),
  );
  if (eachFits && canRepairInParts(processing.state.instanceOf(key))) return undefined;
  return new Rejection(
    'INVALID_ARGUMENT',
    `Unable to modify process instance with key '${keyToText(key)}' as the size exceeds the maximum batch size. ` +
      `Please reduce the size by splitting the modification into multiple commands.`,
  );
}

/**
 * Whether the variables of one activate instruction fit into one batch of records. A large modification is split into several
 * batches, but a single instruction cannot be split.
 */
function fitsIntoPart(
  { batch }: Processing,
  { variableInstructions }: Pick<ActivateInstruction, 'variableInstructions'>,
): boolean {
  const sizes = variableInstructions.map(
    ({ variables }) => 2 * utf8Size(variables) + documentEntries(variables).length * COMPACT_RECORD_BYTES,
  );
  return batch.hasCapacityFor(sizes.reduce((sum, size) => sum + size, 0));
}

function applyUnlessConflicting(
  root: ElementContext<ExecutableProcess>,
  value: Modification,
  resolved: ResolvedInstructions,
): void {
  const terminated = resolved.terminations
    .map(({ elementInstanceKey }) => root.processing.state.instanceOf(elementInstanceKey))
    .filter((instance) => instance.value.processInstanceKey === root.key);
  const activated = [...value.activateInstructions, ...resolved.moves.map(({ activation }) => activation)];
  const targetIds = new Set(activated.map(({ elementId }) => elementId));
  const conflicts = [
    ...deadEndsOf(root, resolved.moves),
    ...conflictsOfMove(root, terminated, targetIds, () => applyModification(root, value, resolved)),
  ];
  const reason = conflictRejectionOf('modify', keyToText(root.key), conflicts, value.acceptedConflictIds);
  if (reason !== undefined) throw new UnacceptedConflictsError(new ConflictRejection(reason, conflicts));
}

/**
 * Applies the activations, moves and terminations, and returns the activate instructions for the MODIFIED event.
 * @param keptScopeKeys scopes that must not end even if they are left empty, because another batch of the same modification
 * activates an element in them
 */
export function applyModification(
  root: ElementContext<ExecutableProcess>,
  value: Modification,
  resolved: ResolvedInstructions,
  keptScopeKeys: readonly Key[] = [],
): readonly ActivateInstruction[] {
  const { processing } = root;
  if (value.activateInstructions.length + resolved.moves.length > 0) skipStartListeners(root);
  const activated = value.activateInstructions.map((instruction) => activate(root, instruction, undefined));
  const moved = resolved.moves
    .filter(({ isMerged }) => !isMerged)
    .map(({ activation, source }) => activate(root, activation, source));
  const activations = [...activated, ...moved];
  const scopeKeys = new Set(activations.flatMap(({ instruction }) => instruction.ancestorScopeKeys));
  const terminated = resolved.terminations.map(({ elementInstanceKey }) =>
    processing.state.instanceOf(elementInstanceKey),
  );
  const instructions = activations.map(({ instruction }) => instruction);
  dropCutOffTriggers(root, scopeKeys);
  dropReplacedInterruptions(root, scopeKeys, instructions, terminated);
  const scopesLeft = terminateInstances(
    processing,
    resolved.terminations,
    new Set([...scopeKeys, ...keptScopeKeys]),
  );
  const lost = findLostActivation(processing, activations, scopesLeft);
  if (lost !== undefined) throw new TerminatedTargetScopeError(lost);
  dropUntakenTriggers(root, instructions, terminated);
  subscribeForTerminatedStartEvents(root, terminated);
  const activateInstructions = arriveAtJoins(root, activations, terminated);
  const modified: Modification = {
    ...value,
    activateInstructions,
    terminateInstructions: resolved.terminations,
    ancestorScopeKeys: [...scopeKeys],
  };
  processing.event('PROCESS_INSTANCE_MODIFICATION', 'MODIFIED', root.key, modified);
  processing.respond('PROCESS_INSTANCE_MODIFICATION', 'MODIFIED', root.key, modified);
  for (const scopeKey of scopesLeft) fireInclusiveJoins(processing, scopeKey);
  return activateInstructions;
}

/**
 * A modification may activate an element in a scope that the same modification terminates. Zeebe silently drops such an
 * activation. Grevy fails the modification if the activation is part of a move, or if dropping it leaves a scope without any
 * token, because that scope would never end. This returns such an activation, if there is one.
 */
function findLostActivation(
  { state }: Processing,
  activations: readonly Activation[],
  scopesLeft: ReadonlySet<Key>,
): Activation | undefined {
  const lost = activations.filter(({ scopeKey }) => !state.elementInstances.has(scopeKey));
  const hasNoToken = (key: Key): boolean => {
    const scope = state.elementInstances.get(key);
    return scope !== undefined && isEmpty(scope) && !activations.some(({ scopeKey }) => scopeKey === key);
  };
  return lost.find(({ source }) => source !== undefined || [...scopesLeft].some(hasNoToken));
}

/** Returns a rejection reason if the process instance is ending, because no element can be activated in it then. */
function whyEnding({ processing: { state }, process, key }: ElementContext): string | undefined {
  const instance = state.instanceOf(key);
  if (isTerminating(instance) || isInterruptedByInstruction(state, key)) {
    return (
      `it is being terminated, so no element can be activated in it. ` +
      `To end it without waiting for task listeners, cancel it with 'skipListeners' or terminate its elements.`
    );
  }
  return instance.state === 'ELEMENT_COMPLETING' && waitsForListeners(instance, process)
    ? `it is completing, so no element can be activated in it. To get past its end listeners, migrate or cancel it.`
    : undefined;
}

function findRoot(processing: Processing, instanceKey: Key): ElementContext<ExecutableProcess> | undefined {
  const instance = findProcessInstance(processing, instanceKey);
  if (instance === undefined) return undefined;
  const { key, value } = instance;
  const process = processing.state.modelOf(value);
  return { processing, process, element: process, key, value, elements: ELEMENTS };
}

/** Activates one element. The returned instruction has the keys of the scopes around that element. */
function activate(
  root: ElementContext<ExecutableProcess>,
  instruction: ActivateInstruction,
  source: ElementInstance | undefined,
): Activation {
  const variables = new Map<string, JsonDocument[]>();
  for (const { elementId, variables: document } of instruction.variableInstructions) {
    const scopeId = elementId === '' ? root.process.id : elementId;
    variables.set(scopeId, [...(variables.get(scopeId) ?? []), document]);
  }
  const element = activatedElement(root.process, instruction.elementId);
  const activation = { element, ancestorKey: instruction.ancestorScopeKey, variables };
  const ancestorScopeKeys = activateInScopes(root, activation);
  const scopeKey = ancestorScopeKeys.at(-1) ?? root.key;
  return { instruction: { ...instruction, ancestorScopeKeys }, element, scopeKey, source };
}
