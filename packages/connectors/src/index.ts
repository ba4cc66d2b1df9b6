/** `grevy/connectors`: runs the built-in connectors and custom ones. */
export type { JsonObject, JsonValue } from '@grevy/client';
export {
  Completion,
  type CompletionParts,
  type Connector,
  type ConnectorContext,
  defineConnector,
} from './connector.js';
export { ConnectorError, type ConnectorErrorOptions, ConnectorInputError } from './errors.js';
export { messageOf } from '@grevy/protocol/message-of';
export type { DeployedElement, DeployedModel, InputMapping } from './gateway/deployed-model.js';
export type { DocumentContent, Documents, NewDocument } from './gateway/documents.js';
export {
  ACTIVATION_CONDITION_NOT_MET,
  type Correlation,
  defineInboundConnector,
  type InboundConnector,
  type InboundContext,
} from './inbound-connector.js';
export type {
  EventOutcome,
  InboundOptions,
  ListenerEvent,
  ListenerStatus,
  WebhookOptions,
} from './inbound/inbound-options.js';
export { type Input, input, type InputFields, type InputValues, invalidInput } from './input.js';
export { parseJson, plainText } from './json.js';
export type { Log } from './log.js';
export type { Endpoint } from '@grevy/runtime/outgoing/host-pattern';
export type { ClientTls, HttpRequest, HttpResponse } from './network/http-message.js';
export type { Network } from './network/network.js';
export type { SecretMask } from './secrets/secret-mask.js';
export { type ConnectorsOptions, type RunningConnectors, startConnectors } from './start-connectors.js';
export { readText } from './text.js';
