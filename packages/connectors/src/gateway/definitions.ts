/** The models of process definitions. A definition never changes, so its model is read once. */
import { setTimeout as pause } from 'node:timers/promises';
import { GatewayError } from '@grevy/client';
import { backoffMs } from '@grevy/protocol/backoff';
import { DEFINITION_ATTEMPTS, FIRST_DEFINITION_RETRY_MS, MAX_CACHED_DEFINITIONS } from '../limits.js';
import { RecentCache } from '../recent-cache.js';
import { DeployedModel } from './deployed-model.js';
import type { RestGateway } from './rest-gateway.js';

export class Definitions {
  readonly #models = new RecentCache<string, Promise<DeployedModel>>(MAX_CACHED_DEFINITIONS);

  constructor(
    private readonly rest: RestGateway,
    private readonly stopped: AbortSignal,
  ) {}

  /**
   * Returns the model of a process definition, from the cache or from the gateway.
   * @throws GatewayError if the model cannot be read
   */
  model(processDefinitionKey: string): Promise<DeployedModel> {
    return this.#models.obtain(processDefinitionKey, () =>
      this.#read(processDefinitionKey).catch((error: unknown) => {
        this.#models.delete(processDefinitionKey);
        throw error;
      }),
    );
  }

  /** Clears the cache. A server that restarts empty or from a backup may reuse definition keys for other models. */
  forgetAll(): void {
    this.#models.clear();
  }

  async #read(key: string): Promise<DeployedModel> {
    for (let attempt = 1; ; attempt++) {
      try {
        const { body } = await this.rest.send({ method: 'GET', path: `/process-definitions/${key}/xml` });
        return new DeployedModel(body.toString());
      } catch (error) {
        const isUnknownYet = error instanceof GatewayError && error.code === 'NOT_FOUND';
        if (!isUnknownYet || attempt === DEFINITION_ATTEMPTS || this.stopped.aborted) throw error;
        await pause(backoffMs(attempt - 1, FIRST_DEFINITION_RETRY_MS));
      }
    }
  }
}
