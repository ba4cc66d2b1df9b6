/**
 * The file that keeps access tokens between runs (spec 02 §1.7): YAML, one entry per audience, shared with
 * other tools of the same protocol, whose entries and fields are left as they are.
 */
import { createHash, randomUUID } from 'node:crypto';
import { mkdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { rename } from '@grevy/runtime/rename';

/**
 * The default cache file. It is empty if the user has no home directory, as with a numeric container user, and tokens then stay
 * in memory.
 */
export const DEFAULT_TOKEN_CACHE_FILE = defaultFile();

function defaultFile(): string {
  try {
    const home = homedir();
    return isAbsolute(home) ? join(home, '.camunda', 'credentials') : '';
  } catch {
    return '';
  }
}

export interface AccessToken {
  readonly accessToken: string;
  /** The token's type, such as `Bearer`. */
  readonly tokenType: string;
  readonly expiryMs: number;
}

export class TokenCache {
  readonly #owner: string;

  /** @param grant the values that identify the token request. A token that was stored for a different grant is ignored. */
  constructor(
    private readonly file: string,
    grant: readonly (string | undefined)[],
  ) {
    this.#owner = createHash('sha256').update(JSON.stringify(grant)).digest('base64url');
  }

  /**
   * Returns the cached token for an audience, or undefined if there is no readable token.
   * @throws Error if the path cannot be a cache file
   */
  async read(audience: string): Promise<AccessToken | undefined> {
    const credentials = member(member(member(await this.#entries(), audience), 'auth'), 'credentials');
    // Ignore a token that was cached for a different token request. An entry without `grevyowner` is accepted, because other
    // tools do not write that field.
    if ((member(credentials, 'grevyowner') ?? this.#owner) !== this.#owner) return undefined;
    const accessToken = member(credentials, 'accesstoken');
    const tokenType = member(credentials, 'tokentype');
    const expiry = member(credentials, 'expiry');
    const expiryMs = expiry instanceof Date ? expiry.getTime() : Date.parse(String(expiry));
    if (typeof accessToken !== 'string' || typeof tokenType !== 'string' || Number.isNaN(expiryMs)) {
      return undefined;
    }
    return { accessToken, tokenType, expiryMs };
  }

  /**
   * Stores the token for an audience and keeps the other entries. A new file is readable only by its owner.
   * @throws Error if the file cannot be written
   */
  async write(audience: string, token: AccessToken): Promise<void> {
    const entries = new Map(Object.entries(await this.#entries()));
    entries.set(audience, {
      auth: {
        credentials: {
          accesstoken: token.accessToken,
          tokentype: token.tokenType,
          refreshtoken: '',
          expiry: new Date(token.expiryMs).toISOString(),
          grevyowner: this.#owner,
        },
      },
    });
    await mkdir(dirname(this.file), { recursive: true, mode: 0o770 });
    // The temporary name is unique because other clients, even in this process, may write at the same time.
    const draft = `${this.file}.${randomUUID()}.new`;
    try {
      const { stringify } = await yaml();
      await writeFile(draft, stringify(Object.fromEntries(entries)), { mode: 0o600 });
      await rename(draft, this.file);
    } catch (error) {
      await rm(draft, { force: true });
      throw error;
    }
  }

  async #entries(): Promise<object> {
    const folder = await stat(dirname(this.file)).catch(() => undefined);
    if (folder !== undefined && !folder.isDirectory()) {
      throw new Error(
        `${dirname(this.file)}: OAuth credentials cache folder is not a directory, cannot create cache file under it`,
      );
    }
    const existing = await stat(this.file).catch(() => undefined);
    if (existing === undefined) return {};
    if (existing.isDirectory()) {
      throw new Error(`${this.file}: OAuth credentials cache must be a file, not a directory`);
    }
    try {
      const { parse } = await yaml();
      const content: unknown = parse(await readFile(this.file, 'utf8'), { maxAliasCount: 0 });
      return typeof content === 'object' && content !== null ? content : {};
    } catch {
      // A damaged cache is treated as empty, which costs only one token request.
      return {};
    }
  }
}

/** The YAML library is loaded on demand, because only OAuth needs it and it makes up a third of the client's load time. */
const yaml = () => import('yaml');

function member(value: unknown, name: string): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name)) return undefined;
  return new Map(Object.entries(value)).get(name);
}
