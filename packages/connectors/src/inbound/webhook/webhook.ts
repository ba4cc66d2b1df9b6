/** The webhook connectors: the steps from a request to its response (spec 34 §5). */
import { once } from 'node:events';
import { GatewayError, type JsonObject, type JsonValue } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorInputError } from '../../errors.js';
import { ACTIVATION_CONDITION_NOT_MET, type Correlation } from '../../inbound-connector.js';
import { input } from '../../input.js';
import type { ListenerContext, ListeningConnector } from '../listener-context.js';
import { authorizationGuardOf } from './authorization.js';
import type { Guard } from './guard.js';
import { hmacGuardOf, slackGuardOf } from './signatures.js';
import { eventOf } from './webhook-event.js';
import { requestValueOf, type WebhookRequest } from './webhook-request.js';
import { rejectionOf, responseOf, WebhookRejection, type WebhookResponse } from './webhook-response.js';
import { pathOf } from './webhook-routes.js';

/** Guards are made for each request, so that they have the present values of secrets. */
type GuardsOf = (context: ListenerContext) => Promise<readonly Guard[]>;

const VERIFICATION = 'inbound.verificationExpression';
const RESPONSE = 'inbound.responseExpression';
const RESPONSE_BODY = 'inbound.responseBodyExpression';

const readMethod = input.optional(input.choice('ANY', 'GET', 'POST', 'PUT', 'DELETE'), 'ANY');

export const WEBHOOK = webhookConnector(
  ['inbound.hmacSecret', 'inbound.auth.password', 'inbound.auth.apiKey'],
  async (context) =>
    [hmacGuardOf(context.properties), await authorizationGuardOf(context)].flatMap((guard) => guard ?? []),
);

export const SLACK_WEBHOOK = webhookConnector(['inbound.slackSigningSecret'], ({ properties }) =>
  Promise.resolve([slackGuardOf(properties)]),
);

function webhookConnector(credentials: readonly string[], guardsOf: GuardsOf): ListeningConnector {
  return {
    inputs: {},
    credentials,
    async reserve(context) {
      (await context.services.webhookServer()).routes.claim(context);
    },
    async listen(_inputs, context) {
      const { properties, log, signal } = context;
      properties.read('inbound.method', readMethod);
      properties.checkExpressions(VERIFICATION, RESPONSE, RESPONSE_BODY);
      const guards = await guardsOf(context);
      const server = await context.services.webhookServer();
      await server.open();
      if (signal.aborted) return;
      server.routes.serve(context, (request) => respondOrRefuse(request, context, guardsOf));
      log.info(`Its webhook is ${server.url}/inbound/${pathOf(context)}`);
      if (guards.length === 0)
        log.warn('Its webhook has no authentication: whoever reaches the port can call it.');
      for (const { warning } of guards) if (warning !== undefined) log.warn(warning);
      await once(signal, 'abort');
    },
  };
}

async function respondOrRefuse(
  request: WebhookRequest,
  context: ListenerContext,
  guardsOf: GuardsOf,
): Promise<WebhookResponse> {
  try {
    return (await verification(request, context)) ?? (await respond(request, context, guardsOf));
  } catch (error) {
    const rejection = rejectionOf(error, (text) => context.mask.text(text));
    // Strangers must not be able to fill the log.
    const isRoutine =
      error instanceof WebhookRejection ||
      (error instanceof ConnectorInputError && error.code === ACTIVATION_CONDITION_NOT_MET) ||
      (error instanceof GatewayError && error.code === 'NOT_FOUND');
    context.log[isRoutine ? 'debug' : 'warn'](
      `A request got the status ${rejection.status}. ${messageOf(error)}`,
    );
    return rejection.response;
  }
}

/** A provider checks that the address is meant for it. This comes before authentication, and starts nothing. */
async function verification(
  request: WebhookRequest,
  { properties, log }: ListenerContext,
): Promise<WebhookResponse | undefined> {
  if (!properties.has(VERIFICATION)) return undefined;
  const value = await requestValueOf(request);
  try {
    const result = properties.evaluate(VERIFICATION, { ...value, request: value });
    return result === null ? undefined : responseOf(VERIFICATION, result);
  } catch (error) {
    log.debug(messageOf(error));
    throw new WebhookRejection(422, 'The verification expression has failed for this request.');
  }
}

async function respond(
  request: WebhookRequest,
  context: ListenerContext,
  guardsOf: GuardsOf,
): Promise<WebhookResponse> {
  const method = context.properties.read('inbound.method', readMethod);
  if (method !== 'ANY' && method !== request.method)
    throw new WebhookRejection(405, `This webhook takes only ${method}.`, { allow: method });
  const guards = await guardsOf(context).catch((error: unknown) => {
    // A secret has been removed since the start, which is none of the caller's business.
    throw new Error(messageOf(error));
  });
  for (const guard of guards) await guard.check(request);
  const event = await eventOf(request, guards, context);
  const correlation = correlationValueOf(await context.correlate(event));
  try {
    return responseTo({ ...event, correlation }, context);
  } catch (error) {
    throw new ConnectorInputError(`The event was taken, but there is no response to it. ${messageOf(error)}`);
  }
}

function correlationValueOf({ outcome, processInstanceKey, messageKey, ...others }: Correlation): JsonValue {
  if (outcome === 'duplicate' || outcome === 'dropped') return null;
  // Models of Camunda get the keys as numbers.
  return {
    ...(processInstanceKey !== undefined && { processInstanceKey: BigInt(processInstanceKey) }),
    ...(messageKey !== undefined && { messageKey: BigInt(messageKey) }),
    ...others,
  };
}

function responseTo(names: JsonObject, { properties }: ListenerContext): WebhookResponse {
  return properties.has(RESPONSE)
    ? responseOf(RESPONSE, properties.evaluate(RESPONSE, names))
    : responseOf(RESPONSE_BODY, { body: properties.evaluate(RESPONSE_BODY, names) });
}
