/**
 * Starts process instances with an idempotency key (ADR 120).
 *
 * Invariant: such a start is sent only after the server has confirmed that it supports the keys. Zeebe would ignore the
 * header, and each retry would start another instance. Checking after a failure would be too late, because the server may have
 * been upgraded meanwhile.
 */
import type { UnaryCalls } from '@grevy/protocol/gateway-messages/client';
import {
  acceptsIdempotencyKeys,
  IDEMPOTENCY_HEADER,
  IDEMPOTENCY_KEY_RULE,
  idempotencyHeaderOf,
  isIdempotencyKey,
} from '@grevy/protocol/idempotency-header';
import type { CallOptions, GatewayChannel } from './gateway-channel.js';
import { GatewayError } from './gateway-error.js';
import type { Attempt, Transport } from './transport.js';

export type StartName = 'CreateProcessInstance' | 'CreateProcessInstanceWithResult';

export class KeyedStarts {
  #areKeysAccepted = false;

  constructor(
    private readonly channel: GatewayChannel,
    private readonly transport: Transport,
  ) {}

  /**
   * Starts a process instance with an idempotency key.
   * @throws the same errors as `GatewayChannel.unary`
   */
  async send<N extends StartName>(
    name: N,
    request: UnaryCalls[N]['request'],
    key: string,
    options: CallOptions = {},
  ): Promise<UnaryCalls[N]['response']> {
    if (typeof key !== 'string' || !isIdempotencyKey(key))
      throw new RangeError(`Expected idempotencyKey to be a string of ${IDEMPOTENCY_KEY_RULE}`);
    const send = this.transport.unary(name, request);
    if (!this.#areKeysAccepted) await this.#checkServer(name, options);
    const header = idempotencyHeaderOf(key);
    const sendWithKey = (attempt: Attempt) =>
      send({ ...attempt, headers: new Map(attempt.headers).set(IDEMPOTENCY_HEADER, header) });
    return this.channel.call(name, sendWithKey, 'keyed start', options);
  }

  async #checkServer(name: StartName, options: CallOptions): Promise<void> {
    const topology = await this.channel.unary('Topology', {}, options).catch((cause: unknown) => {
      if (!(cause instanceof GatewayError)) throw cause;
      throw new GatewayError(name, cause.code, cause.description, cause.details, true, { cause });
    });
    if (!acceptsIdempotencyKeys(topology)) {
      const description =
        'This server does not support idempotency keys, so nothing was started. Use Grevy, or start without a key.';
      throw new GatewayError(name, 'FAILED_PRECONDITION', description, [], true);
    }
    this.#areKeysAccepted = true;
  }
}
