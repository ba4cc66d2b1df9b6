/** Translates the gRPC calls CreateProcessInstance and CreateProcessInstanceWithResult into their gateway commands. */
import type { ValueOf } from '@grevy/protocol';
import { isRepetition, markRepetition } from '@grevy/protocol/idempotency-header';
import {
  type CreateProcessInstance,
  createProcessInstance,
  createProcessInstanceWithResult,
} from '../commands/create-process-instance.js';
import { givenKey } from '../given-key.js';
import { durationMs, givenKeyOf, int64OfKey, operationReferenceOf } from '../grpc/int64.js';
import type { CreateProcessInstanceRequest, CreateProcessInstanceResponse } from '../grpc/messages.js';
import { commandRpc } from './unary-rpc.js';

/** The creation request to use if CreateProcessInstanceWithResult has no inner request. Every field has its protobuf default. */
const EMPTY_CREATION: CreateProcessInstance = {
  processDefinitionKey: givenKey(0n),
  bpmnProcessId: '',
  version: 0,
  variables: '',
  startInstructions: [],
  runtimeInstructions: [],
  tenantId: '',
  tags: [],
  businessId: '',
};

export const createProcessInstanceRpc = commandRpc('CreateProcessInstance', createProcessInstance, {
  request: creationOf,
  response: (created) => (isRepetition(created) ? markRepetition(responseOf(created)) : responseOf(created)),
});

export const createProcessInstanceWithResultRpc = commandRpc(
  'CreateProcessInstanceWithResult',
  createProcessInstanceWithResult,
  {
    request: ({ request, fetchVariables, requestTimeout }) => ({
      ...(request ? creationOf(request) : EMPTY_CREATION),
      fetchVariables,
      requestTimeoutMs: durationMs(requestTimeout),
    }),
    response: (result) => ({ ...responseOf(result), variables: result.variables }),
  },
);

function creationOf(message: CreateProcessInstanceRequest): CreateProcessInstance {
  return {
    processDefinitionKey: givenKeyOf(message.processDefinitionKey),
    bpmnProcessId: message.bpmnProcessId,
    version: message.version,
    variables: message.variables,
    startInstructions: message.startInstructions,
    runtimeInstructions: message.runtimeInstructions.map(({ terminate }) => ({
      afterElementId: terminate?.afterElementId ?? '',
    })),
    tenantId: message.tenantId,
    tags: message.tags,
    businessId: message.businessId ?? '',
    operationReference: operationReferenceOf(message),
  };
}

function responseOf(
  instance: ValueOf<'PROCESS_INSTANCE_CREATION' | 'PROCESS_INSTANCE_RESULT'>,
): CreateProcessInstanceResponse {
  return {
    processDefinitionKey: int64OfKey(instance.processDefinitionKey),
    bpmnProcessId: instance.bpmnProcessId,
    version: instance.version,
    processInstanceKey: int64OfKey(instance.processInstanceKey),
    tenantId: instance.tenantId,
    tags: instance.tags,
    ...(instance.businessId === '' ? {} : { businessId: instance.businessId }),
  };
}
