/**
 * Where the values of secrets come from (spec 34 §2.4). Each tenant has its own:
 *
 *   the default tenant   SECRET_NAME           <directory>/NAME
 *   the tenant `acme`    SECRET_acme__NAME     <directory>/acme/NAME
 *
 * A name has neither two underscores in a row nor one at its start, so no tenant can spell another's variable.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText, UndecodableText } from '@grevy/runtime/text-file';
import { ConnectorInputError } from '../errors.js';
import { type HostPattern, parseHostPattern } from '../network/host-pattern.js';

export interface SecretOptions {
  /** Has the secrets as `SECRET_NAME`; the environment of the process by default. */
  readonly environment?: Readonly<Record<string, string | undefined>> | undefined;
  /** Has a file for each secret, as Docker and Kubernetes mount them. The environment wins. */
  readonly secretsDirectory?: string | undefined;
  /** By the name of a secret, the only `HOST[:PORT]` that a job may call which uses it. */
  readonly secretHosts?: Readonly<Record<string, readonly string[]>> | undefined;
}

export const DEFAULT_TENANT = '<default>';

const NO_SUCH_FILE: ReadonlySet<unknown> = new Set(['ENOENT', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG']);

export class SecretStore {
  readonly #hosts: ReadonlyMap<string, readonly HostPattern[]>;

  /** @throws TypeError for an entry of `secretHosts` that is no host */
  constructor(private readonly options: SecretOptions) {
    this.#hosts = new Map(
      Object.entries(options.secretHosts ?? {}).map(([name, hosts]) => [name, hosts.map(parseHostPattern)]),
    );
  }

  /**
   * A file is read each time, so that a rotated secret needs no restart.
   * @throws ConnectorInputError if the file is not text
   */
  valueOf(name: string, tenantId: string): string | undefined {
    if (/^_|__/.test(name)) return undefined;
    const { environment = process.env, secretsDirectory } = this.options;
    const value = environment[variableOf(name, tenantId)];
    if (value !== undefined || secretsDirectory === undefined) return value;
    const path = tenantId === DEFAULT_TENANT ? [name] : [tenantId, name];
    if (!path.every((part) => /^\w[\w.-]*$/.test(part))) return undefined;
    try {
      return secretOf(readFileSync(join(secretsDirectory, ...path)));
    } catch (error) {
      if (error instanceof UndecodableText)
        throw new ConnectorInputError(`The file of the secret '${name}' cannot be read: ${error.message}.`);
      if (error instanceof Error && 'code' in error && NO_SUCH_FILE.has(error.code)) return undefined;
      throw error;
    }
  }

  /** Undefined if the secret may go to any host. */
  hostsOf(name: string): readonly HostPattern[] | undefined {
    return this.#hosts.get(name);
  }
}

/** Editors and `echo` end a file with a line break. @throws UndecodableText */
function secretOf(file: Uint8Array): string {
  const text = decodeText(file);
  if (text.includes('\0')) throw new UndecodableText('it has a NUL character. Save it as UTF-8');
  return text.replace(/[\r\n]+$/, '');
}

export function variableOf(name: string, tenantId: string): string {
  return tenantId === DEFAULT_TENANT ? `SECRET_${name}` : `SECRET_${tenantId}__${name}`;
}
