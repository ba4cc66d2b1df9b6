/**
 * Renews the tokens of browser sessions. The tokens are stored in the cookie, and this cache holds new ones only until the
 * browser has the new cookie. Many issuers accept a refresh token only once, so each session has at most one renewal in progress,
 * and a request with an older cookie gets the newest tokens. A session does not end because its issuer is busy or down.
 */
import type { Runtime } from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { BoundedMap } from '@grevy/runtime';
import { MAX_SESSIONS, TOKEN_RENEWAL_MS } from '../limits.js';
import { unavailable } from '../problem.js';
import type { ClaimSources, Supplement } from './claim-sources.js';
import type { Renewal, Tokens } from './issuer.js';

/** The contents of a session cookie. */
export interface TokenSession {
  readonly tokens: Tokens;
  /**
   * Whether the access token or the ID token identifies the user. The ID token is needed if the access token is opaque or lacks
   * the username claim.
   */
  readonly proof: 'access' | 'id';
  readonly renewals: number;
  /**
   * Additional claims about the user, from the token that is not `proof` or from the UserInfo endpoint. The field is undefined if
   * the claims did not fit into the cookie.
   */
  readonly supplement?: Supplement | undefined;
}

interface Entry {
  session: TokenSession;
  pending: Promise<void> | undefined;
  /** The monotonic time of the next renewal attempt. It is infinite if the issuer has ended the session. */
  retryAtMs: number;
}

export class TokenRenewals {
  readonly #entries = new BoundedMap<string, Entry>(MAX_SESSIONS);

  constructor(
    private readonly renew: (refreshToken: string) => Promise<Renewal>,
    private readonly claimSources: ClaimSources,
    private readonly runtime: Runtime,
  ) {}

  /** Returns the newest version of a session that this gateway knows, without asking the token issuer. */
  newest(id: string, presented: TokenSession): TokenSession {
    const known = this.#entries.get(id)?.session;
    return known !== undefined && known.renewals > presented.renewals ? known : presented;
  }

  forget(id: string): void {
    this.#entries.delete(id);
  }

  /**
   * The session, renewed if its tokens are about to expire; undefined if it has ended.
   * @throws Problem if its tokens have expired and the issuer cannot renew them at present
   */
  async current(id: string, presented: TokenSession): Promise<TokenSession | undefined> {
    const session = this.newest(id, presented);
    const { refresh, expiresAtMs } = session.tokens;
    if (refresh === undefined || this.runtime.now() < expiresAtMs - TOKEN_RENEWAL_MS) return session;
    let entry = this.#entries.get(id);
    if (entry?.session.renewals !== session.renewals)
      entry = { session, pending: undefined, retryAtMs: -Infinity };
    this.#entries.set(id, entry);
    if (this.runtime.monotonicMs() >= entry.retryAtMs) await (entry.pending ??= this.#renew(entry, refresh));
    // Unexpired tokens stay valid even after a rejected renewal, because another gateway may just have used the refresh token.
    if (this.runtime.now() < entry.session.tokens.expiresAtMs) return entry.session;
    if (entry.retryAtMs === Infinity) return undefined;
    throw unavailable(errorMessageOf('SESSION_NOT_RENEWED'));
  }

  async #renew(entry: Entry, refreshToken: string): Promise<void> {
    const renewal = await this.renew(refreshToken);
    if (renewal.kind === 'renewed') {
      const { tokens, proof, renewals } = entry.session;
      const { refresh = tokens.refresh, id = tokens.id } = renewal.tokens;
      const supplement = await this.claimSources.supplementFor(renewal.tokens, proof, entry.session);
      entry.session = {
        tokens: { ...renewal.tokens, refresh, id },
        proof,
        renewals: renewals + 1,
        supplement,
      };
    } else {
      entry.retryAtMs =
        renewal.kind === 'ended' ? Infinity : this.runtime.monotonicMs() + renewal.retryAfterMs;
    }
    entry.pending = undefined;
  }
}
