/** Translates the gRPC call DeleteResource into its gateway command. */
import { keyToText } from '@grevy/protocol';
import { deleteResource } from '../commands/delete-resource.js';
import { givenKeyOf, operationReferenceOf } from '../grpc/int64.js';
import { BatchOperationTypeEnum } from '../grpc/messages.js';
import { commandRpc } from './unary-rpc.js';

export const deleteResourceRpc = commandRpc('DeleteResource', deleteResource, {
  request: (message) => ({
    resourceKey: givenKeyOf(message.resourceKey),
    deleteHistory: message.deleteHistory,
    operationReference: operationReferenceOf(message),
  }),
  response: ({ resourceKey, batchOperation }) => {
    if (batchOperation === undefined) return { resourceKey };
    const { batchOperationKey, batchOperationType } = batchOperation;
    return {
      resourceKey,
      batchOperation: {
        batchOperationKey: keyToText(batchOperationKey),
        batchOperationType: BatchOperationTypeEnum[batchOperationType],
      },
    };
  },
});
