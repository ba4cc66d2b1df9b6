/** Polls for deployed inbound elements, and also reads them at once when the engine reports a newer version (ADR 160). */
import { setTimeout as pause } from 'node:timers/promises';
import { GatewayError } from '@grevy/client';
import { backoffMs } from '@grevy/protocol/backoff';
import { messageOf } from '@grevy/protocol/message-of';
import { DEFINITION_ATTEMPTS, FIRST_DEFINITION_RETRY_MS } from '../limits.js';
import type { ConnectorServices } from '../services.js';
import type { DeployedElements } from './deployed-elements.js';
import { type InboundElement, type ProcessDefinition, processOf } from './inbound-element.js';
import { isOutdated } from './inbound-message.js';

/**
 * Returns the key of the latest version of the definition's process, among the versions whose inbound listeners have been
 * created.
 */
export type LatestKeyOf = (definition: ProcessDefinition) => string;

export class Discovery {
  #latest: ReadonlyMap<string, ProcessDefinition> = new Map();
  #waking = new AbortController();
  #waitingForRound: (() => void)[] = [];
  #isCurrent = false;

  constructor(
    private readonly services: Pick<ConnectorServices, 'log' | 'stopped'>,
    private readonly deployed: DeployedElements,
    readonly intervalMs: number,
  ) {
    services.stopped.addEventListener('abort', () => this.#waking.abort());
  }

  /** Whether the last attempt to read what is deployed has succeeded. */
  get isCurrent(): boolean {
    return this.#isCurrent;
  }

  /**
   * Polls until the connectors stop. While the gateway does not respond, `update` is not called, so the listeners stay as they
   * are.
   */
  async run(update: (elements: readonly InboundElement[]) => Promise<void>): Promise<void> {
    const { log, stopped } = this.services;
    const isStopped = (): boolean => stopped.aborted;
    for (let failures = 0; !isStopped();) {
      const { signal } = (this.#waking = new AbortController());
      const waiting = this.#waitingForRound.splice(0);
      try {
        const { elements, latest } = await this.deployed.active();
        await update(elements);
        this.#latest = latest;
        failures = 0;
      } catch (error) {
        if (++failures === 1 && !isStopped())
          log.warn(`Inbound connectors cannot read what is deployed, and keep trying. ${messageOf(error)}`);
      }
      this.#isCurrent = failures === 0;
      for (const resolve of waiting) resolve();
      await pause(this.intervalMs, undefined, { signal }).catch(() => undefined);
    }
    for (const resolve of this.#waitingForRound.splice(0)) resolve();
  }

  /**
   * Runs `handle`, which passes an inbound event to the engine. If the engine rejects it because a newer process version exists,
   * the deployed versions are read again and `handle` is retried.
   * @param retired stops the retries when it is aborted
   */
  async withLatestVersions<T>(
    handle: (latestKeyOf: LatestKeyOf) => Promise<T>,
    retired?: AbortSignal,
  ): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      const latest = this.#latest;
      try {
        return await handle((definition) => {
          const known = latest.get(processOf(definition)) ?? definition;
          return (known.version > definition.version ? known : definition).processDefinitionKey;
        });
      } catch (error) {
        if (!isOutdated(error)) throw error;
        if (attempt === DEFINITION_ATTEMPTS || retired?.aborted === true || this.services.stopped.aborted) {
          const problem =
            'A new version of the process has been deployed, which the connectors cannot read yet.';
          throw new GatewayError('PublishMessage', 'UNAVAILABLE', problem);
        }
      }
      const round = new Promise<void>((resolve) => this.#waitingForRound.push(resolve));
      this.#waking.abort();
      await round;
      // Back off before reading the deployed elements again, because searches lag behind the engine.
      if (attempt > 1) await pause(backoffMs(attempt - 2, FIRST_DEFINITION_RETRY_MS));
    }
  }
}
