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
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { messageOf } from '@grevy/protocol/message-of';
import { activatedElement } from '../../behaviours/tokens/activatable-elements.js';
import {
  activateInScopes,
  AmbiguousScopeError,
  InactiveScopeError,
  MultiInstanceScopeError,
  ScopeSubscriptionError,
  waitsForListeners,
} from '../../behaviours/tokens/element-activation.js';
import { fireInclusiveJoins } from '../../behaviours/tokens/inclusive-join.js';
import { isInterruptedByInstruction } from '../../behaviours/instances/runtime-instructions.js';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import { dryRun } from '../../kernel/dry-run.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound } from '../../kernel/rejection.js';
import { COMPACT_RECORD_BYTES } from '../../limits.js';
import { limitedErrorMessage } from '../job/error-message.js';
import { findProcessInstance } from '../../permissions/find-process-instance.js';
import { guarded, onProcess } from '../../permissions/guarded.js';
import { type ElementInstance, isTerminating } from '../../state/element-instance.js';
import { changedSinceRead } from '../expected-fields.js';
import type { CommandHandler } from '../handler.js';
import { canRepairInParts, startRepair } from '../process-instance-repair/repair.js';
import { modificationViolation, terminableInstance } from './modification-rules.js';
import { arriveAtJoins, type Activation } from './moves-onto-joins.js';
import { dropCutOffTriggers, dropReplacedInterruptions, dropUntakenTriggers } from './pending-triggers.js';
import { type ResolvedInstructions, resolveInstructions } from './resolve-instructions.js';
import { skipStartListeners, subscribeForTerminatedStartEvents } from './skipped-starts.js';
import { CalledInstanceTerminationError, isEmpty, terminateInstances } from './terminate-instructions.js';

type Modification = ValueOf<'PROCESS_INSTANCE_MODIFICATION'>;

/** Thrown if a new or moved token would be terminated with its target scope. The whole command is rolled back. */
class TerminatedTargetScopeError extends Error {
  override readonly name = 'TerminatedTargetScopeError';

  constructor(readonly activation: Activation) {
    super(`The flow scope of '${activation.element.id}' is terminated by the same modification`);
  }
}

interface ModifiedInstances {
  readonly root: ElementContext<ExecutableProcess>;
  /**
   * The element instances whose keys are given in terminate instructions. They may belong to other process instances of the same
   * tenant.
   */
  readonly named: readonly ElementInstance[];
}

export const modifyProcessInstance: CommandHandler<'PROCESS_INSTANCE_MODIFICATION'> = guarded<
  'PROCESS_INSTANCE_MODIFICATION',
  ModifiedInstances
>({
  find(processing, { value }) {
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
  needs: ({ root, named }) =>
    [root, ...named].map(({ value }) => onProcess('MODIFY_PROCESS_INSTANCE', value)),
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
    applyModification(root, value, resolved);
  },

  onError(processing, { value }, error) {
    const reason = rejectionReason(processing, value, error);
    if (reason === undefined) return false;
    processing.rejectAndRespond('INVALID_ARGUMENT', reason);
    return true;
  },

  onTooLarge(processing, command) {
    const { value } = command;
    const key = value.processInstanceKey;
    const reason = largeModificationViolation(processing, command);
    if (reason !== undefined) {
      processing.rejectAndRespond('INVALID_ARGUMENT', reason);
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
 * Returns the reason for rejecting a modification that is too large for one batch and would be applied in parts. It does a dry
 * run of the whole modification first, because some violations show only while it is applied.
 */
function largeModificationViolation(
  processing: Processing,
  command: RecordOf<'PROCESS_INSTANCE_MODIFICATION'>,
): string | undefined {
  const key = command.value.processInstanceKey;
  try {
    const [first] = dryRun(processing, (dry) => modifyProcessInstance.process(dry, command));
    if (first?.recordType === 'COMMAND_REJECTION') return limitedErrorMessage(first.rejectionReason);
  } catch (error) {
    return rejectionReason(processing, command.value, error) ?? messageOf(error);
  }
  const { activateInstructions, moveInstructions } = command.value;
  const eachFits = [...activateInstructions, ...moveInstructions].every((each) =>
    fitsIntoPart(processing, each),
  );
  if (eachFits && canRepairInParts(processing.state.instanceOf(key))) return undefined;
  return (
    `Unable to modify process instance with key '${keyToText(key)}' as the size exceeds the maximum batch size. ` +
    `Please reduce the size by splitting the modification into multiple commands.`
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

/**
 * Returns the rejection reason for an error that was thrown while applying a modification, or undefined for an unexpected error.
 */
function rejectionReason(processing: Processing, value: Modification, error: unknown): string | undefined {
  if (error instanceof ScopeSubscriptionError) return error.message;
  const key = value.processInstanceKey;
  const processId = processing.state.elementInstances.get(key)?.value.bpmnProcessId ?? '';
  const prefix = `Expected to modify instance of process '${processId}' but`;
  if (error instanceof AmbiguousScopeError)
    return errorMessageOf('AMBIGUOUS_SCOPE', processId, error.scopeId);
  if (error instanceof MultiInstanceScopeError) {
    return (
      `${prefix} it contains one or more activate instructions that would result in the activation of ` +
      `multi-instance element '${error.elementId}', which is currently unsupported.`
    );
  }
  if (error instanceof InactiveScopeError) {
    const kind = error.scope.elementType === 'AD_HOC_SUB_PROCESS' ? 'ad-hoc sub-process' : 'flow scope';
    return (
      `${prefix} it would activate an element inside the ${kind} '${error.scope.id}', which is not active. ` +
      `If it has an incident, resolve that first.`
    );
  }
  if (error instanceof TerminatedTargetScopeError) {
    const { source, element } = error.activation;
    return (
      `${prefix} it would ${source === undefined ? 'activate' : 'move a token to'} '${element.id}' in a flow scope that it also terminates. ` +
      `Choose an ancestor scope, so that a new instance of the flow scope is created.`
    );
  }
  if (error instanceof CalledInstanceTerminationError) {
    return (
      `${prefix} the given instructions would terminate the instance. The instance was created by a call activity ` +
      `in the parent process. To terminate this instance please modify the parent process instead.`
    );
  }
  return undefined;
}
