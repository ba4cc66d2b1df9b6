/** All REST operations and RPCs in one form, each with the schema of its request. */
import { GATEWAY_CONTRACT } from '@grevy/protocol/gateway-messages/contract';
import { OPERATIONS } from '@grevy/rest';
import protobuf from 'protobufjs';
import { bodySchemaOf, type JsonSchema, schemaOfParameters } from '../request-schema.js';

export interface DrawnOperation {
  readonly api: 'rest' | 'grpc';
  readonly name: string;
  readonly path?: JsonSchema;
  readonly query?: JsonSchema;
  readonly body?: JsonSchema;
  readonly isMultipart?: boolean;
}

/** The operations whose requests are not drawn from their schemas, each with its reason. */
export const EXCUSED_OPERATIONS: Readonly<Record<string, string>> = {
  'POST /deployments': 'A deployment is a step of its own kind, so that its models can be shrunk.',
  'PUT /grevy/password':
    'Every password has to stay the username, so `identity-steps.ts` makes these requests.',
  DeployResource: 'As POST /deployments.',
  ...Object.fromEntries(
    ['restart', 'restart-dry-run'].map((action) => [
      `POST /grevy/process-instances/{processInstanceKey}/${action}`,
      'A restart needs a twin that was never canceled, which `restarted-twins.system.test.ts` has.',
    ]),
  ),
  ...Object.fromEntries(
    ['begin', 'hold'].map((step) => [
      `POST /grevy/import/${step}`,
      'A hold would reject all further steps. The round trip through an import makes these requests.',
    ]),
  ),
};

const SCALARS: Readonly<Record<string, JsonSchema>> = {
  string: { type: 'string' },
  bytes: { type: 'string' },
  bool: { type: 'boolean' },
};

export const DRAWN_OPERATIONS: readonly DrawnOperation[] = [...restOperations(), ...rpcs()].filter(
  ({ name }) => !(name in EXCUSED_OPERATIONS),
);

function restOperations(): DrawnOperation[] {
  return OPERATIONS.map(({ method, path, pathParameters, queryParameters, body }) => ({
    api: 'rest',
    name: `${method} ${path}`,
    path: schemaOfParameters(pathParameters),
    query: schemaOfParameters(queryParameters),
    ...(body.contentType !== undefined && { body: bodySchemaOf(`${method} ${path}`) }),
    isMultipart: body.contentType === 'multipart/form-data',
  }));
}

function rpcs(): DrawnOperation[] {
  const service = protobuf.Root.fromJSON(GATEWAY_CONTRACT)
    .resolveAll()
    .lookupService('gateway_protocol.Gateway');
  return service.methodsArray.map(({ name, requestType }) => ({
    api: 'grpc',
    name,
    body: schemaOfMessage(service.lookupType(requestType)),
  }));
}

function schemaOfMessage({ fieldsArray }: protobuf.Type): JsonSchema {
  const schemaOf = ({ type, resolvedType }: protobuf.Field): JsonSchema => {
    if (resolvedType instanceof protobuf.Type) return schemaOfMessage(resolvedType);
    if (resolvedType instanceof protobuf.Enum)
      return { type: 'string', enum: Object.keys(resolvedType.values) };
    return SCALARS[type] ?? { type: 'integer' };
  };
  const properties = fieldsArray.map((field): [string, JsonSchema] => [
    field.name,
    field.repeated ? { type: 'array', items: schemaOf(field) } : schemaOf(field),
  ]);
  return { type: 'object', properties: Object.fromEntries(properties) };
}
