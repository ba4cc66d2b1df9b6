/** The REST operations for groups, roles and tenants (spec 32 §3). */
import {
  createGroupRequest,
  createRoleRequest,
  createTenantRequest,
  type Read,
  type Schema,
  updateContainerRequest,
} from '@grevy/api';
import { changeContainer } from '@grevy/gateway/commands/change-identity';
import type { ContainerType } from '@grevy/protocol';
import type { Call } from '../../call.js';
import { jsonBody } from '../../http/request-body.js';
import { useOfTenantId } from '../../identity/former-use.js';
import { containerResult, IDENTITY_KINDS } from '../../identity/identity-kinds.js';
import { type Operation, operation } from '../../operation.js';
import { created, ok } from '../../response.js';
import { nounOf, parameterOf, readingOperations } from './reading.js';
import { commandOperation } from '../../command-operation.js';

type Fields = Omit<Read<typeof updateContainerRequest>, 'expected'> & {
  readonly expected?: object | undefined;
  readonly isSameTenant?: boolean | undefined;
};

export const CONTAINER_OPERATIONS: readonly Operation[] = [
  ...operationsOf('GROUP', createGroupRequest),
  ...operationsOf('ROLE', createRoleRequest),
  ...operationsOf('TENANT', createTenantRequest),
];

function operationsOf(containerType: ContainerType, createRequest: Schema<Fields>): readonly Operation[] {
  const { plural, idName, resource } = IDENTITY_KINDS[containerType];
  const idIn = (parameters: unknown) => parameterOf(parameters, idName);
  const save = async (
    intent: 'CREATE' | 'UPDATE',
    id: string,
    { name, description = '', isSameTenant, expected }: Fields,
    call: Call,
  ) => {
    const isNewTenant = containerType === 'TENANT' && intent === 'CREATE' && isSameTenant !== true;
    const formerUse = isNewTenant ? await useOfTenantId(id, call) : 'NONE';
    await call.send(changeContainer, { intent, containerType, id, name, description, formerUse, expected });
    return containerResult(idName, { id, name, description });
  };
  return [
    ...readingOperations(containerType),
    operation({
      method: 'POST',
      path: `/${plural}`,
      summary: `Create ${nounOf(containerType)}`,
      writes: true,
      permission: `${containerType}.CREATE`,
      resourceId: ({ body }) => idIn(body),
      body: jsonBody(createRequest),
      response: created(resource.getResult),
      handle: ({ body }, call) => save('CREATE', idIn(body), body, call),
    }),
    operation({
      method: 'PUT',
      path: `/${plural}/{${idName}}`,
      summary: `Update ${nounOf(containerType)}`,
      permission: `${containerType}.UPDATE`,
      resourceId: ({ path }) => idIn(path),
      body: jsonBody(updateContainerRequest),
      response: ok(resource.getResult),
      handle: ({ path, body }, call) => save('UPDATE', idIn(path), body, call),
    }),
    commandOperation({
      method: 'DELETE',
      path: `/${plural}/{${idName}}`,
      summary: `Delete ${nounOf(containerType)}`,
      command: changeContainer,
      permission: `${containerType}.DELETE`,
      resourceId: ({ path }) => idIn(path),
      request: ({ path }) => ({ intent: 'DELETE' as const, containerType, id: idIn(path) }),
    }),
  ];
}
