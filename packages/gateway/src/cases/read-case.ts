/** Reads a case or a user task with one request, over REST and in-process. Each response is JSON text. */
import type { CaseRequest } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { authorize } from '../authorize.js';
import { invalidArgument, notFound } from '../errors.js';
import { GrpcError, StatusCode } from '../grpc/status.js';
import { jsonWithVariables } from '../json-with-variables.js';
import { type CaseReader, caseReaderOf, type CaseServices } from './case-reader.js';

export async function readCase(
  request: CaseRequest,
  access: Access,
  services: CaseServices,
): Promise<string> {
  const { processDefinitionId, tenantId } = request;
  if (processDefinitionId !== undefined)
    authorize(access, 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE', processDefinitionId);
  const reader = caseReaderOf(services);
  const key = await keyOfCase(request, reader, access);
  const read = await reader.readCase(key, request, access);
  const instance = read?.found.instance;
  const isAsked =
    (processDefinitionId ?? instance?.processDefinitionId) === instance?.processDefinitionId &&
    (tenantId ?? instance?.tenantId) === instance?.tenantId;
  if (read !== undefined && isAsked) return jsonWithVariables(read.found, read.variables);
  const kind =
    processDefinitionId === undefined
      ? 'a process instance'
      : `an instance of process '${processDefinitionId}'`;
  throw notFound(`Expected to find ${kind} with key '${key}', but there is none`);
}

async function keyOfCase(request: CaseRequest, reader: CaseReader, access: Access): Promise<string> {
  const { processInstanceKey, businessId, processDefinitionId, tenantId } = request;
  if (processInstanceKey !== undefined && businessId === undefined) return processInstanceKey;
  if (processInstanceKey !== undefined || businessId === undefined || processDefinitionId === undefined)
    throw invalidArgument(
      'Expected either a processInstanceKey, or a businessId with the ID of its process.',
    );
  const keys = await reader.findCases({ processDefinitionId, businessId, tenantId }, access);
  const [key, other] = keys;
  const wanted = `instance of process '${processDefinitionId}' with business id '${businessId}'`;
  if (key === undefined) throw notFound(`Expected to find an ${wanted}, but there is none`);
  if (other === undefined) return key;
  throw new GrpcError(
    StatusCode.FAILED_PRECONDITION,
    `Expected one running ${wanted}, but there are several, such as ${keys.join(' and ')}. Read one of them by its key.`,
  );
}

export async function readTaskWithForm(
  userTaskKey: string,
  access: Access,
  services: CaseServices,
): Promise<string> {
  const task = await caseReaderOf(services).readTask(userTaskKey, access);
  if (task === undefined)
    throw notFound(`Expected to find a user task with key '${userTaskKey}', but there is none`);
  return jsonWithVariables({ userTask: task.userTask }, task.variables, { form: task.form ?? 'null' });
}
