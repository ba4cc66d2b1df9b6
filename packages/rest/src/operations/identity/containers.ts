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
import { containerResult, IDENTITY_KINDS } from '../../identity/identity-kinds.js';
import { type Operation, operation } from '../../operation.js';
import { created, NO_CONTENT, ok } from '../../response.js';
import { nounOf, parameterOf, readingOperations } from './reading.js';

type Fields = Read<typeof updateContainerRequest>;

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
    { name, description = '' }: Fields,
    call: Call,
  ) => {
    await call.send(changeContainer, { intent, containerType, id, name, description });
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
      writes: true,
      permission: `${containerType}.UPDATE`,
      resourceId: ({ path }) => idIn(path),
      body: jsonBody(updateContainerRequest),
      response: ok(resource.getResult),
      handle: ({ path, body }, call) => save('UPDATE', idIn(path), body, call),
    }),
    operation({
      method: 'DELETE',
      path: `/${plural}/{${idName}}`,
      summary: `Delete ${nounOf(containerType)}`,
      writes: true,
      permission: `${containerType}.DELETE`,
      resourceId: ({ path }) => idIn(path),
      response: NO_CONTENT,
      handle: async ({ path }, call) => {
        await call.send(changeContainer, { intent: 'DELETE', containerType, id: idIn(path) });
      },
    }),
  ];
}
