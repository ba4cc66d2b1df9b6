/**
 * PROCESS_INSTANCE_CREATION CREATE and CREATE_WITH_AWAITING_RESULT: a client starts a process (spec 10 §3.1, §3.2, §3.3).
 */
import { businessIdViolation } from '@grevy/bpmn';
import {
  type IdempotencyKeyValue,
  isPermitted,
  keyToText,
  NO_RESTART,
  VALUE_TYPES,
  type Key,
  type ValueOf,
} from '@grevy/protocol';
import { senderOf } from '../../behaviours/user-tasks/actors.js';
import { verifyHolder } from '../../behaviours/instances/business-id-claims.js';
import { holderOfBusinessId } from '../../behaviours/instances/business-ids.js';
import { earlierStart, takeIdempotencyKey } from '../../behaviours/instances/idempotency-keys.js';
import { ScopeSubscriptionError } from '../../behaviours/tokens/element-activation.js';
import { createFirstVariables } from '../../behaviours/variables/variables.js';
import { ELEMENTS } from '../../elements/registry.js';
import { valueForProcess } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { forbidden, guarded, onProcess } from '../../permissions/guarded.js';
import { startRejection } from '../../permissions/task-list-commands.js';
import type { ProcessDefinition } from '../../state/process-definition.js';
import type { CommandHandler } from '../handler.js';
import { rejectConflict } from './conflict.js';
import { repeatStart } from './repetition.js';
import { checkingHandler } from './restart-check.js';
import { InexactRestartError, isRestart, lockConflictOf, restartInstance } from './restart.js';
import { retainBusinessId, retainedBusinessIdConflict } from './retained-business-ids.js';
import { runtimeInstructionViolation } from './runtime-instruction-rules.js';
import { startInstructionViolation } from './start-instruction-rules.js';
import { activateStartInstructions } from './start-instructions.js';
import { distinctTags, tagViolation } from './tags.js';

type Creation = ValueOf<'PROCESS_INSTANCE_CREATION'>;

/**
 * What a create command refers to: the definition to start, or the earlier start that has already used the same idempotency key.
 */
type Target = ProcessDefinition | { readonly earlier: IdempotencyKeyValue };

interface Created {
  readonly key: Key;
  readonly value: Creation;
}

export const createProcessInstance = creationHandler((processing, { key, value }) =>
  processing.respond('PROCESS_INSTANCE_CREATION', 'CREATED', key, value),
);

/** Creates an instance, and responds to the client only when the instance completes. */
export const createProcessInstanceWithResult = creationHandler((processing, { value }) =>
  processing.awaitResult(value.processInstanceKey, value.fetchVariables),
);

export const checkRestart = checkingHandler(creationHandler);

function creationHandler(
  respond: (processing: Processing, created: Created) => void,
): CommandHandler<'PROCESS_INSTANCE_CREATION'> {
  return guarded<'PROCESS_INSTANCE_CREATION', Target>({
    find(processing, { value }) {
      const earlier = earlierStart(processing, value);
      return earlier === undefined ? findProcess(processing, value) : { earlier };
    },
    needs: (target) => [
      onProcess('CREATE_PROCESS_INSTANCE', 'earlier' in target ? target.earlier : target.value),
    ],
    // A start that repeats an idempotency key skips the form check. The original start passed the check, but the form of a newer
    // process version might reject the same variables.
    checkForTaskList: (processing, target, { value }) =>
      'earlier' in target ? undefined : startRejection(processing, target, value.variables),
    process(processing, target, { value }) {
      if ('earlier' in target) return repeatStart(processing, target.earlier, value);
      const obstacle =
        lockConflictOf(processing, target, value) ?? retainedBusinessIdConflict(processing, target, value);
      if (obstacle instanceof Rejection) return processing.rejectWith(obstacle);
      if (obstacle !== undefined) return rejectConflict(processing, value.restart, obstacle);
      const created = create(processing, target, value);
      if (created === undefined) return;
      takeIdempotencyKey(processing, value, created.value);
      retainBusinessId(processing, created.value);
      respond(processing, created);
    },
    onError: rejectIfScopeCannotSubscribe,
  });
}

/**
 * Rejects the command for two errors that are the client's fault: a scope around a start instruction's element cannot subscribe
 * to its events, or a restart cannot restore the ended instance exactly.
 */
function rejectIfScopeCannotSubscribe(processing: Processing, _command: unknown, error: unknown): boolean {
  if (!(error instanceof ScopeSubscriptionError || error instanceof InexactRestartError)) return false;
  processing.rejectAndRespond('INVALID_ARGUMENT', error.message);
  return true;
}

function create(processing: Processing, definition: ProcessDefinition, value: Creation): Created | undefined {
  const { processDefinitionKey, bpmnProcessId, version } = definition.value;
  const process = processing.state.processModel(processDefinitionKey);
  const { restart } = value;
  if (process.noneStartEvent === undefined && value.startInstructions.length === 0 && !isRestart(restart)) {
    processing.rejectAndRespond(
      'INVALID_STATE',
      'Expected to create instance of process with none start event, but there is no such event',
    );
    return undefined;
  }
  const { businessId } = value;
  const tags = distinctTags(value.tags);
  const violation =
    tagViolation(tags) ??
    businessIdViolation(businessId) ??
    startInstructionViolation(process, value.startInstructions) ??
    runtimeInstructionViolation(process, value.runtimeInstructions);
  if (violation !== undefined) {
    processing.rejectAndRespond('INVALID_ARGUMENT', violation);
    return undefined;
  }
  const holder = holderOfBusinessId(processing, definition.value, businessId);
  if (holder !== undefined) {
    verifyHolder(processing, holder, { ...definition.value, businessId });
    const rejection = new Rejection(
      'ALREADY_EXISTS',
      `Expected to create an instance of process '${bpmnProcessId}' with business id '${businessId}', ` +
        `but an active instance with this business id already exists (key ${keyToText(holder)})`,
    );
    rejectConflict(processing, restart, { conflict: 'BUSINESS_ID_TAKEN', otherKey: holder, rejection });
    return undefined;
  }

  const processInstanceKey = processing.newKey();
  const processValue = VALUE_TYPES.PROCESS_INSTANCE.value.with(
    valueForProcess(definition.value, processInstanceKey),
    { tags, businessId, startedBy: isRestart(restart) ? restart.startedBy : senderOf(processing).username },
  );
  createFirstVariables(processing, processValue, value.variables);
  const root = {
    processing,
    process,
    element: process,
    key: processInstanceKey,
    value: processValue,
    elements: ELEMENTS,
  };
  let { startInstructions } = value;
  if (startInstructions.length > 0) startInstructions = activateStartInstructions(root, startInstructions);
  else if (!isRestart(restart))
    processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', processInstanceKey, processValue);
  const created = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.with(value, {
    bpmnProcessId,
    version,
    processDefinitionKey,
    processInstanceKey,
    tags,
    idempotencyHash: '',
    requestHash: '',
    startInstructions,
    restart: NO_RESTART,
  });
  const key = processing.newEvent('PROCESS_INSTANCE_CREATION', 'CREATED', created);
  if (isRestart(restart)) restartInstance(root, restart);
  return { key, value: created };
}

function findProcess(processing: Processing, value: Creation): ProcessDefinition | Rejection {
  const { state } = processing;
  const { bpmnProcessId, version, processDefinitionKey, tenantId } = value;
  if (bpmnProcessId !== '') {
    // The permission is checked before the lookup, so that a sender who may not start the process does not learn whether it is
    // deployed.
    const granted = processing.command.sender?.permissions;
    const needed = onProcess('CREATE_PROCESS_INSTANCE', value);
    if (granted && !isPermitted(granted, needed.permission, bpmnProcessId)) return forbidden(needed);
    if (value.versionTag !== '') return findTagged(processing, value);
    if (version >= 0) {
      return (
        state.processByVersion(bpmnProcessId, version, tenantId) ??
        notFound(
          `Expected to find process definition with process ID '${bpmnProcessId}' and version '${version}', but none found`,
        )
      );
    }
    return (
      state.latestProcess(bpmnProcessId, tenantId) ??
      notFound(`Expected to find process definition with process ID '${bpmnProcessId}', but none found`)
    );
  }
  if (processDefinitionKey < 0) {
    return new Rejection(
      'INVALID_ARGUMENT',
      'Expected at least a bpmnProcessId or a key greater than -1, but none given',
    );
  }
  const definition = state.activeProcess(processDefinitionKey);
  if (definition !== undefined && definition.value.tenantId === tenantId) return definition;
  return notFound(
    `Expected to find process definition with key '${keyToText(processDefinitionKey)}', but none found`,
  );
}

function findTagged(
  { state }: Processing,
  { bpmnProcessId, tenantId, versionTag }: Creation,
): ProcessDefinition | Rejection {
  const key = state.taggedVersions.newest('process', bpmnProcessId, { tenantId, versionTag });
  if (key !== undefined) return state.processDefinitions.getOrThrow(key);
  return notFound(
    `Expected to find process definition with process ID '${bpmnProcessId}' and version tag '${versionTag}', but none found`,
  );
}
