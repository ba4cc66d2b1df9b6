/**
 * The connectors' own secrets, which come from environment variables and files, and are separate for each tenant (spec 34 §2.4).
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  decodeSecret,
  isNoSuchFile,
  maySpellOtherTenant,
  mayStayUnlisted,
  secretInEnvironment,
  secretPathOf,
} from '@grevy/runtime/secret-layout';
import { UndecodableText } from '@grevy/protocol/text';
import { ConnectorInputError } from '../errors.js';
import { type HostPattern, parseHostPattern } from '@grevy/runtime/outgoing/host-pattern';
import { ServerSecrets } from './server-secrets.js';

export interface SecretOptions {
  /**
   * The environment with the secrets, as `SECRET_NAME`, and with the proxy variables. By default, it is the environment of the
   * process.
   */
  readonly environment?: Readonly<Record<string, string | undefined>> | undefined;
  /** A directory with one file for each secret, as Docker and Kubernetes mount them. A secret in the environment wins. */
  readonly secretsDirectory?: string | undefined;
  /**
   * Restricts where secrets may be sent. It maps a secret's name to `HOST[:PORT]` entries, and a job that uses the secret may
   * call only those hosts.
   */
  readonly secretHosts?: Readonly<Record<string, readonly string[]>> | undefined;
}

export const DEFAULT_TENANT = '<default>';

export class SecretStore {
  /** The server's secrets, which models name as `camunda.secrets.NAME`. */
  readonly ofServer = new ServerSecrets();
  readonly #hosts: ReadonlyMap<string, readonly HostPattern[]>;

  /**
   * Creates the store from the options.
   * @throws TypeError if an entry of `secretHosts` is not a valid host
   */
  constructor(private readonly options: SecretOptions) {
    this.#hosts = new Map(
      Object.entries(options.secretHosts ?? {}).map(([name, hosts]) => [name, hosts.map(parseHostPattern)]),
    );
  }

  /**
   * Returns a secret's value. Its file is read each time, so that a rotated secret needs no restart.
   * @throws ConnectorInputError if the file is not text
   */
  valueOf(name: string, tenantId: string): string | undefined {
    if (maySpellOtherTenant(name)) return undefined;
    const { environment = process.env, secretsDirectory } = this.options;
    const value = secretInEnvironment(environment, name, tenantId);
    if (value !== undefined || secretsDirectory === undefined) return value;
    const path = secretPathOf(name, tenantId);
    if (path === undefined) return undefined;
    try {
      if (!isStoredExactly(secretsDirectory, path)) return undefined;
      return decodeSecret(readFileSync(join(secretsDirectory, ...path)));
    } catch (error) {
      if (error instanceof UndecodableText)
        throw new ConnectorInputError(`The file of the secret '${name}' cannot be read: ${error.message}.`);
      if (isNoSuchFile(error)) return undefined;
      throw error;
    }
  }

  /** Returns the hosts that a secret is bound to, or undefined if it may be sent to any host. */
  hostsOf(name: string): readonly HostPattern[] | undefined {
    return this.#hosts.get(name);
  }
}

function isStoredExactly(directory: string, [name, ...below]: readonly string[]): boolean {
  if (name === undefined) return true;
  try {
    if (!readdirSync(directory).includes(name)) return false;
  } catch (error) {
    if (!mayStayUnlisted(error)) throw error;
  }
  return isStoredExactly(join(directory, name), below);
}
