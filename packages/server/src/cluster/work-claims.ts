/**
 * Which gateway works on a batch operation. One broker decides: that which leads partition 1. It remembers nothing when it
 * is lost; whoever works says so every few seconds.
 */
import type { BrokerRequests } from '@grevy/cluster';
import type { Runtime } from '@grevy/protocol';
import type { WorkClaims } from '@grevy/rest';
import { CLAIM_SILENCE_MS } from '../limits.js';
import type { BrokerRequest } from './broker-request.js';
import { callBroker } from './call-broker.js';

type Claim = Extract<BrokerRequest, { readonly kind: 'claim' }>;

/** As the deciding broker has it. */
export class ClaimedWork {
  readonly #claims = new Map<string, { readonly gateway: string | undefined; readonly heardMs: number }>();

  constructor(private readonly runtime: Pick<Runtime, 'monotonicMs'>) {}

  claim({ batchOperationKey, gateway, isHeld }: Omit<Claim, 'kind'>): boolean {
    const nowMs = this.runtime.monotonicMs();
    this.#forgetSilent(nowMs, batchOperationKey);
    const known = this.#claims.get(batchOperationKey);
    const isSilent = known !== undefined && nowMs - known.heardMs > CLAIM_SILENCE_MS;
    const isFree = known?.gateway === undefined ? isHeld || isSilent : known.gateway === gateway || isSilent;
    if (isFree) this.#claims.set(batchOperationKey, { gateway, heardMs: nowMs });
    // Perhaps somebody works on it of whom this broker has not heard yet.
    else if (known === undefined) this.#claims.set(batchOperationKey, { gateway: undefined, heardMs: nowMs });
    return isFree;
  }

  /** What nobody asks for any more has ended. */
  #forgetSilent(nowMs: number, except: string): void {
    for (const [key, { heardMs }] of this.#claims) {
      if (key !== except && nowMs - heardMs > 10 * CLAIM_SILENCE_MS) this.#claims.delete(key);
    }
  }
}

/** As a gateway asks for it. */
export function workClaims(requests: BrokerRequests): WorkClaims {
  return {
    async claim(batchOperationKey, isHeld) {
      const decider = requests.partitions?.[0]?.nodeIds[0];
      if (decider === undefined) return false;
      const claim = { kind: 'claim', batchOperationKey, gateway: requests.member, isHeld } as const;
      return (await callBroker(requests, decider, claim)) === true;
    },
  };
}
