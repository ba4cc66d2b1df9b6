/**
 * Which listeners have a path (spec 34 §5). It belongs to the process that has had it for longest, and there to one listener of each
 * version. That depends only on what is deployed, so all processes that run connectors agree (ADR 160).
 */
import { describeElement, type InboundElement, processOf } from '../inbound-element.js';
import type { GuardsOf, ListenerContext } from '../listener-context.js';
import { PATH, pathOf } from './webhook-settings.js';

export interface Webhook {
  readonly context: ListenerContext;
  /** Those of the versions for which this listener has the path. */
  readonly elements: readonly InboundElement[];
  /** Undefined while the listener is down. */
  readonly guardsOf: GuardsOf | undefined;
}

/** Of one process, the newest version first. */
export type Webhooks = readonly [Webhook, ...Webhook[]];

interface Claim {
  readonly path: string;
  context: ListenerContext;
  guardsOf?: GuardsOf | undefined;
  /** The key of the first definition with the path. It is only read if processes compete. */
  since?: bigint;
  isDisplaced?: boolean;
}

export class WebhookRoutes {
  readonly #byPath = new Map<string, Set<Claim>>();
  readonly #byListener = new Map<AbortSignal, Claim>();

  has(path: string): boolean {
    return this.#byPath.has(path);
  }

  /** A listener that is down has its claim too, so that its callers get 503 and reach no other process. */
  claim(context: ListenerContext): void {
    const { retired } = context;
    if (retired.aborted || this.#byListener.has(retired)) return;
    const claim = { path: pathOf(context), context };
    const claims = this.#byPath.get(claim.path) ?? new Set();
    this.#byPath.set(claim.path, claims.add(claim));
    this.#byListener.set(retired, claim);
    retired.addEventListener('abort', () => {
      this.#byListener.delete(retired);
      claims.delete(claim);
      if (claims.size === 0) this.#byPath.delete(claim.path);
      this.#review(claim.path);
    });
  }

  serve(context: ListenerContext, guardsOf: GuardsOf): void {
    const claim = this.#byListener.get(context.retired);
    if (claim === undefined) return;
    Object.assign(claim, { context, guardsOf, isDisplaced: false });
    context.signal.addEventListener('abort', () => (claim.guardsOf = undefined));
    context.reportProblem(undefined);
    this.#review(claim.path);
  }

  /**
   * Undefined if no listener has the path. It tells the other listeners why they do not have it.
   * @throws GatewayError
   */
  async webhooksOf(path: string): Promise<Webhooks | undefined> {
    const claimsNow = (): Claim[] => [...(this.#byPath.get(path) ?? [])];
    const isContested = (): boolean => new Set(claimsNow().map(processOfClaim)).size > 1;
    while (isContested() && claimsNow().some(({ since }) => since === undefined))
      await Promise.all(claimsNow().map(readSeniority));
    const claims = claimsNow();
    const [senior] = claims.sort((a, b) => Number((a.since ?? 0n) - (b.since ?? 0n)));
    if (senior === undefined) return undefined;
    const owners = ownersOfVersions(
      claims.filter((claim) => processOfClaim(claim) === processOfClaim(senior)),
    );
    for (const claim of claims) {
      const isOwnProcess = processOfClaim(claim) === processOfClaim(senior);
      const owner =
        (isOwnProcess ? owners.get(claim.context.elements()[0].definition.version) : undefined) ?? senior;
      const isDisplaced = claim !== owner;
      if (claim.guardsOf === undefined || isDisplaced === (claim.isDisplaced ?? false)) continue;
      claim.isDisplaced = isDisplaced;
      claim.context.reportProblem(isDisplaced ? displacementOf(claim, owner) : undefined);
    }
    const [first, ...others] = [...new Set(owners.values())].map((claim) => ({
      context: claim.context,
      guardsOf: claim.guardsOf,
      elements: claim.context.elements().filter(({ definition }) => owners.get(definition.version) === claim),
    }));
    return first && [first, ...others];
  }

  #review(path: string): void {
    // If the gateway does not respond, the next request decides.
    this.webhooksOf(path).catch(() => undefined);
  }
}

/** By version, the newest first: the listener that is up and has the first element in alphabetical order. */
function ownersOfVersions(claims: readonly Claim[]): ReadonlyMap<number, Claim> {
  const candidates = claims
    .flatMap((claim) =>
      claim.context.elements().map(({ id, definition: { version } }) => ({ claim, id, version })),
    )
    .sort(
      (a, b) =>
        b.version - a.version ||
        Number(!a.claim.guardsOf) - Number(!b.claim.guardsOf) ||
        (a.id < b.id ? -1 : 1),
    );
  const owners = new Map<number, Claim>();
  for (const { claim, version } of candidates) if (!owners.has(version)) owners.set(version, claim);
  return owners;
}

function processOfClaim({ context }: Claim): string {
  return processOf(context);
}

function oldestOf({ context }: Claim): InboundElement {
  return context.elements().reduce((oldest, element) => (compareAge(element, oldest) < 0 ? element : oldest));
}

function compareAge(one: InboundElement, other: InboundElement): number {
  return one.definition.version - other.definition.version || (one.id < other.id ? -1 : 1);
}

async function readSeniority(claim: Claim): Promise<void> {
  const { definition, properties } = oldestOf(claim);
  claim.since ??= await claim.context.services.deployed.firstKeyWith(
    definition,
    (element) => element.properties[PATH] === properties[PATH],
  );
}

function displacementOf(claim: Claim, owner: Claim): string {
  const isOwnTenant = claim.context.tenantId === owner.context.tenantId;
  const holder = isOwnTenant ? describeElement(oldestOf(owner)) : 'a process of another tenant';
  return `Its path belongs to ${holder}. Give it another webhook id.`;
}
