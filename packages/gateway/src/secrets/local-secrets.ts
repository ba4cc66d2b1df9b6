/** Reads secrets from files and environment variables on the gateway's machine, using the same layout as the connectors. */
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import {
  decodeSecret,
  isNoSuchFile,
  maySpellOtherTenant,
  mayStayUnlisted,
  secretInEnvironment,
  secretPathOf,
  secretVariableOf,
} from '@grevy/runtime/secret-layout';
import { UndecodableText } from '@grevy/protocol/text';
import { MAX_SECRET_BYTES } from '../limits.js';
import type { SecretOutcome, SecretSettings, SecretSource } from './secret-source.js';

export class LocalSecrets implements SecretSource {
  readonly #directory: string | undefined;
  readonly #environment: NodeJS.ProcessEnv | undefined;

  constructor({ directory, readsEnvironment }: SecretSettings) {
    this.#directory = directory;
    this.#environment = readsEnvironment === true ? process.env : undefined;
  }

  get isEmpty(): boolean {
    return this.#directory === undefined && this.#environment === undefined;
  }

  async read(name: string, tenantId: string): Promise<SecretOutcome> {
    const value = this.#environment && secretInEnvironment(this.#environment, name, tenantId);
    if (value !== undefined) return { kind: 'value', value };
    const path = secretPathOf(name, tenantId);
    const outcome =
      this.#directory === undefined || path === undefined
        ? undefined
        : await readSecretFile(this.#directory, path);
    return outcome ?? { kind: 'NOT_FOUND', reason: this.#whyNotFound(name, tenantId) };
  }

  async names(tenantId: string): Promise<readonly string[]> {
    const prefix = secretVariableOf('', tenantId);
    const ofEnvironment = Object.keys(this.#environment ?? {})
      .filter((variable) => variable.startsWith(prefix))
      .map((variable) => variable.slice(prefix.length))
      .filter((name) => !maySpellOtherTenant(name));
    return [...ofEnvironment, ...(await this.#fileNames(tenantId))];
  }

  async #fileNames(tenantId: string): Promise<readonly string[]> {
    const ofTenant = tenantId === DEFAULT_TENANT_ID ? [] : secretPathOf(tenantId, DEFAULT_TENANT_ID);
    if (this.#directory === undefined || ofTenant === undefined) return [];
    const directory = join(this.#directory, ...ofTenant);
    const entries = await readdir(directory).catch((error: unknown) => {
      if (isNoSuchFile(error)) return [];
      throw error;
    });
    if (entries.length === 0 || !(await isStoredExactly(this.#directory, ofTenant))) return [];
    // Kubernetes mounts each file as a symbolic link, which `stat` follows.
    const found = await Promise.all(
      entries.map((name) => stat(join(directory, name)).catch(() => undefined)),
    );
    return entries.filter((_, index) => found[index]?.isFile() === true);
  }

  #whyNotFound(name: string, tenantId: string): string {
    const path = secretPathOf(name, tenantId) ?? [tenantId, name];
    const places = [
      ...(this.#directory === undefined ? [] : [`the secret store has no file '${path.join('/')}'`]),
      ...(this.#environment === undefined
        ? []
        : [`the server has no environment variable ${secretVariableOf(name, tenantId)}`]),
    ];
    if (places.length > 0) return places.join(', and ');
    return 'the server has no secret store. Set camunda.secrets.stores.file.default.path, or grevy.secrets.readEnvironment';
  }
}

/** Reads the file of a secret. Returns undefined if there is no such file. */
async function readSecretFile(
  directory: string,
  path: readonly string[],
): Promise<SecretOutcome | undefined> {
  const unreadable = (why: string): SecretOutcome => ({
    kind: 'UNREADABLE',
    reason: `its file cannot be read: ${why}`,
  });
  try {
    if (!(await isStoredExactly(directory, path))) return undefined;
    const [root, file] = await Promise.all([realpath(directory), realpath(join(directory, ...path))]);
    if (!file.startsWith(join(root, sep)))
      return unreadable('it is a link that leads out of the secret store');
    const found = await stat(file);
    if (!found.isFile()) return undefined;
    if (found.size > MAX_SECRET_BYTES)
      return unreadable(`it has more than ${MAX_SECRET_BYTES} bytes (MAX_SECRET_BYTES)`);
    return { kind: 'value', value: decodeSecret(await readFile(file)) };
  } catch (error) {
    if (isNoSuchFile(error)) return undefined;
    if (error instanceof UndecodableText) return unreadable(error.message);
    // Report only the error code, because the message from Node.js would reveal the path on the server to clients.
    return unreadable(error instanceof Error && 'code' in error ? String(error.code) : 'an unknown error');
  }
}

async function isStoredExactly(directory: string, [name, ...below]: readonly string[]): Promise<boolean> {
  if (name === undefined) return true;
  try {
    if (!(await readdir(directory)).includes(name)) return false;
  } catch (error) {
    if (!mayStayUnlisted(error)) throw error;
  }
  return isStoredExactly(join(directory, name), below);
}
