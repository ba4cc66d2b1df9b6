/** Verifies the HMAC signatures of webhook requests, for all signature scopes (spec 34 §5.1) and in Slack's format. */
import { createHmac } from 'node:crypto';
import { ConnectorInputError } from '../../errors.js';
import { input } from '../../input.js';
import { isJsonObject, jsonText } from '../../json.js';
import { DEFAULT_SIGNATURE_TOLERANCE_MS } from '../../limits.js';
import type { ElementProperties } from '../element-properties.js';
import { equalsInConstantTime, type Guard } from './guard.js';
import type { WebhookRequest } from './webhook-request.js';
import { WebhookRejection } from './webhook-response.js';

type SignedData = (request: WebhookRequest) => Promise<string | Buffer> | string | Buffer;

/**
 * Maps the configured signature scopes, which are the request parts that a signature covers, to a function that extracts those
 * parts. A key lists the scopes in alphabetical order, without `TIMESTAMP`.
 */
const SIGNED_DATA = new Map<string, SignedData>([
  ['', ({ bytes }) => bytes],
  ['BODY', ({ bytes }) => bytes],
  ['PARAMETERS URL', urlAndParameters],
  ['BODY URL', urlAndBody],
  ['BODY PARAMETERS URL', (request) => (request.method === 'GET' ? urlAndParameters : urlAndBody)(request)],
]);

const readScopes = input.optional(input.list(input.choice('URL', 'PARAMETERS', 'BODY', 'TIMESTAMP')), []);

/**
 * Returns the guard that verifies HMAC signatures, or undefined if they are disabled.
 * @throws ConnectorInputError if the properties are invalid
 */
export function hmacGuardOf(properties: ElementProperties): Guard | undefined {
  const mode = input.optional(input.choice('enabled', 'disabled'), 'disabled');
  if (properties.read('inbound.shouldValidateHmac', mode) === 'disabled') return undefined;
  const secret = properties.read('inbound.hmacSecret', input.text);
  const header = properties.read('inbound.hmacHeader', input.text).toLowerCase();
  const algorithm = properties.read(
    'inbound.hmacAlgorithm',
    input.optional(input.choice('sha_1', 'sha_256', 'sha_512'), 'sha_256'),
  );
  const scopes = new Set(properties.read('inbound.hmacScopes', readScopes));
  const timestampHeader = scopes.delete('TIMESTAMP')
    ? properties.read('inbound.hmacTimestampHeader', input.text).toLowerCase()
    : undefined;
  const toleranceMs = properties.durationMs('inbound.hmacTolerance') ?? DEFAULT_SIGNATURE_TOLERANCE_MS;
  const signedData = SIGNED_DATA.get([...scopes].sort().join(' '));
  if (signedData === undefined) {
    throw new ConnectorInputError(
      'Expected inbound.hmacScopes to be BODY, or URL with PARAMETERS, BODY or both; each may also have TIMESTAMP.',
    );
  }
  return {
    headers: [header],
    parsesBody: scopes.has('URL') && scopes.has('BODY'),
    async check(request) {
      const prefix =
        timestampHeader === undefined ? '' : `${timestampOf(request, timestampHeader, toleranceMs)}:`;
      const hmac = createHmac(algorithm.replace('_', ''), secret).update(prefix);
      const signature = (request.headers[header] ?? '').replace(/^sha\d+=/i, '');
      if (signature === '') throw wrongSignature();
      checkSignature(signature, hmac.update(await signedData(request)).digest());
    },
  };
}

/**
 * Returns the guard for Slack's signatures, as "Verifying requests from Slack" in Slack's documentation describes them.
 * @throws ConnectorInputError
 */
export function slackGuardOf(properties: ElementProperties): Guard {
  const secret = properties.read('inbound.slackSigningSecret', input.text);
  return {
    headers: ['x-slack-signature'],
    check(request) {
      const timestamp = timestampOf(request, 'x-slack-request-timestamp', DEFAULT_SIGNATURE_TOLERANCE_MS);
      const expected = createHmac('sha256', secret).update(`v0:${timestamp}:`).update(request.bytes).digest();
      checkSignature((request.headers['x-slack-signature'] ?? '').replace(/^v0=/, ''), expected);
    },
  };
}

function checkSignature(signature: string, expected: Buffer): void {
  const isHex = equalsInConstantTime(signature.toLowerCase(), expected.toString('hex'));
  const isBase64 = equalsInConstantTime(signature, expected.toString('base64'));
  if (!isHex && !isBase64) throw wrongSignature();
}

function wrongSignature(): WebhookRejection {
  return new WebhookRejection(401, 'The signature is missing or wrong.');
}

function timestampOf({ headers }: WebhookRequest, header: string, toleranceMs: number): string {
  const seconds = headers[header] ?? '';
  if (/^\d+$/.test(seconds) && Math.abs(Date.now() - Number(seconds) * 1000) <= toleranceMs) return seconds;
  throw new WebhookRejection(401, 'The signed timestamp is missing, or too far from the present.');
}

function urlAndParameters(request: WebhookRequest): string {
  const [url, parameters] = [request.url, request.parameters()];
  return parameters.size === 0 ? url : `${url}?${new URLSearchParams([...parameters]).toString()}`;
}

async function urlAndBody(request: WebhookRequest): Promise<string> {
  const { kind, body } = await request.content();
  if (kind === 'json' && !isJsonObject(body)) return request.url + jsonText(body);
  if (kind !== 'documents' && isJsonObject(body)) {
    const fields = Object.entries(body).sort(([a], [b]) => (a < b ? -1 : 1));
    const texts = fields.flat().filter((each) => typeof each === 'string');
    if (fields.every(([, value]) => typeof value === 'string')) return request.url + texts.join('');
  }
  throw new WebhookRejection(
    401,
    'A signature over the URL and the body needs a form, or JSON whose fields are all strings.',
  );
}
