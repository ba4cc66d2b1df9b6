/** Describes what each gRPC call changes, for the audit log. The table's type requires an entry for every call. */
import { formatInstructions } from '@grevy/protocol';
import type { Calls } from '../grpc/contract.js';
import { givenKeyOf } from '../grpc/int64.js';
import { givenKeyText } from '../given-key.js';
import type { AuditedChange } from './audited-change.js';

type Named = Pick<AuditedChange, 'entityKey' | 'tenantId' | 'note'>;

interface RpcChange<Request> extends Pick<AuditedChange, 'entityType' | 'operationType' | 'kind'> {
  readonly namedIn: (request: Request) => Named;
}

type Int64 = Parameters<typeof givenKeyOf>[0];

const keyed = (key: Int64): Named => ({ entityKey: givenKeyText(givenKeyOf(key)) });

const ofJob = ({ jobKey }: { readonly jobKey: Int64 }): Named => keyed(jobKey);
const ofInstance = (request: { readonly processInstanceKey: Int64 }): Named =>
  keyed(request.processInstanceKey);

function ofDefinition(id: string, key: Int64, tenantId: string): Named {
  return { ...(id === '' ? keyed(key) : { entityKey: id }), tenantId };
}

function ofCreation(request: Calls['CreateProcessInstance']['request']): Named {
  const runtimeInstructions = request.runtimeInstructions.flatMap(({ terminate }) => terminate ?? []);
  return {
    ...ofDefinition(request.bpmnProcessId, request.processDefinitionKey, request.tenantId),
    note: formatInstructions({ ...request, runtimeInstructions }),
  };
}

const JOB_UPDATE = { entityType: 'JOB', operationType: 'UPDATE' } as const;
const CREATION = { entityType: 'PROCESS_INSTANCE', operationType: 'CREATE' } as const;
const NEW_RESOURCE = { entityType: 'RESOURCE', operationType: 'CREATE' } as const;

const RPC_CHANGES: { readonly [N in keyof Calls]: RpcChange<Calls[N]['request']> | undefined } = {
  Topology: undefined,
  DeployResource: { ...NEW_RESOURCE, namedIn: ({ tenantId }) => ({ tenantId }) },
  DeployProcess: { ...NEW_RESOURCE, namedIn: () => ({}) },
  DeleteResource: {
    entityType: 'RESOURCE',
    operationType: 'DELETE',
    namedIn: ({ resourceKey }) => keyed(resourceKey),
  },
  CreateProcessInstance: { ...CREATION, namedIn: ofCreation },
  CreateProcessInstanceWithResult: {
    ...CREATION,
    namedIn: ({ request }) => (request ? ofCreation(request) : {}),
  },
  CancelProcessInstance: { entityType: 'PROCESS_INSTANCE', operationType: 'CANCEL', namedIn: ofInstance },
  ModifyProcessInstance: { entityType: 'PROCESS_INSTANCE', operationType: 'MODIFY', namedIn: ofInstance },
  MigrateProcessInstance: { entityType: 'PROCESS_INSTANCE', operationType: 'MIGRATE', namedIn: ofInstance },
  AssignProcessInstanceBusinessId: {
    entityType: 'PROCESS_INSTANCE',
    operationType: 'UPDATE',
    namedIn: ofInstance,
  },
  SetVariables: {
    entityType: 'VARIABLE',
    operationType: 'UPDATE',
    namedIn: ({ elementInstanceKey }) => keyed(elementInstanceKey),
  },
  ActivateJobs: { ...JOB_UPDATE, kind: 'Job activation', namedIn: ({ type }) => ({ entityKey: type }) },
  StreamActivatedJobs: {
    ...JOB_UPDATE,
    kind: 'Job activation',
    namedIn: ({ type }) => ({ entityKey: type }),
  },
  CompleteJob: { entityType: 'JOB', operationType: 'COMPLETE', namedIn: ofJob },
  FailJob: { ...JOB_UPDATE, kind: 'Job failure', namedIn: ofJob },
  ThrowError: { ...JOB_UPDATE, kind: 'Job error', namedIn: ofJob },
  UpdateJobRetries: { ...JOB_UPDATE, namedIn: ofJob },
  UpdateJobTimeout: { ...JOB_UPDATE, namedIn: ofJob },
  UpdateJobPriority: { ...JOB_UPDATE, namedIn: ofJob },
  ResolveIncident: {
    entityType: 'INCIDENT',
    operationType: 'RESOLVE',
    namedIn: ({ incidentKey }) => keyed(incidentKey),
  },
  PublishMessage: {
    ...NEW_RESOURCE,
    kind: 'Message',
    namedIn: ({ name, tenantId }) => ({ entityKey: name, tenantId }),
  },
  BroadcastSignal: {
    ...NEW_RESOURCE,
    kind: 'Signal',
    namedIn: ({ signalName, tenantId }) => ({ entityKey: signalName, tenantId }),
  },
  EvaluateDecision: {
    entityType: 'DECISION',
    operationType: 'EVALUATE',
    namedIn: ({ decisionId, decisionKey, tenantId }) => ofDefinition(decisionId, decisionKey, tenantId),
  },
  EvaluateConditional: { ...CREATION, kind: 'Conditional start', namedIn: ({ tenantId }) => ({ tenantId }) },
};

/**
 * Describes the change that a gRPC call requests. Returns undefined for a call that changes nothing.
 * @param request undefined if the call is refused before its request is read
 */
export function changeOfRpc<N extends keyof Calls>(
  name: N,
  request: Calls[N]['request'] | undefined,
): AuditedChange | undefined {
  const change: RpcChange<Calls[N]['request']> | undefined = RPC_CHANGES[name];
  if (change === undefined) return undefined;
  const { entityType, operationType, kind } = change;
  return { entityType, operationType, kind, ...(request !== undefined && change.namedIn(request)) };
}
