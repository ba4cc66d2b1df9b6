/** Translates the gRPC call ResolveIncident into its gateway command. */
import { resolveIncident } from '../commands/resolve-incident.js';
import { givenKeyOf, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const resolveIncidentRpc = commandRpc('ResolveIncident', resolveIncident, {
  request: (message) => ({
    incidentKey: givenKeyOf(message.incidentKey),
    operationReference: operationReferenceOf(message),
  }),
  response: () => ({}),
});
