/** Translates the gRPC call MigrateProcessInstance into its gateway command. */
import { migrateProcessInstance } from '../commands/migrate-process-instance.js';
import { givenKeyOf, type Int64, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

/** The target definition key to use if the request has no migration plan: the protobuf default, 0. */
const NO_DEFINITION: Int64 = { low: 0, high: 0 };

export const migrateProcessInstanceRpc = commandRpc('MigrateProcessInstance', migrateProcessInstance, {
  request: (message) => ({
    processInstanceKey: givenKeyOf(message.processInstanceKey),
    targetProcessDefinitionKey: givenKeyOf(
      message.migrationPlan?.targetProcessDefinitionKey ?? NO_DEFINITION,
    ),
    mappingInstructions: message.migrationPlan?.mappingInstructions ?? [],
    operationReference: operationReferenceOf(message),
  }),
  response: () => ({}),
});
