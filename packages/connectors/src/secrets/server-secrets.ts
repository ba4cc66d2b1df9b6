/**
 * Provides the server's secrets, `camunda.secrets.NAME`, to connectors (spec 36 §7). A job arrives with their values. An inbound
 * element has no job, so its listener fetches the secrets that the element's properties name.
 */
import type { JsonObject, JsonValue } from '@grevy/client';
import {
  INJECTED_SECRETS_HEADER,
  type InjectedSecret,
  nameInSecretReference,
  secretReferenceOf,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorInputError } from '../errors.js';
import type { RestGateway } from '../gateway/rest-gateway.js';
import { isJsonList, isJsonObject } from '../json.js';
import { SECRETS_PER_REQUEST } from '../limits.js';

/** Matches a FEEL string literal, so that its content is skipped, or a reference to a secret, whose name may be in backticks. */
const LITERAL_OR_REFERENCE =
  /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\w.])camunda\s*\.\s*secrets\s*\.\s*(?:`([^`]+)`|(\w+))/g;

/** Replaces each reference to a secret in a FEEL expression with the secret's value as a string literal. */
export function replaceReferences(expression: string, valueOf: (name: string) => string): string {
  return expression.replace(
    LITERAL_OR_REFERENCE,
    (match, quoted: string | undefined, plain: string | undefined) => {
      const name = quoted ?? plain;
      return name === undefined ? match : JSON.stringify(valueOf(name));
    },
  );
}

/**
 * Returns the names of the secrets that a property refers to. The property is either a single secret reference or a FEEL
 * expression that contains references.
 */
export function referencedNames(property = ''): readonly string[] {
  const names: string[] = [];
  const whole = nameInSecretReference(property.trim());
  if (whole !== undefined) return [whole];
  for (const [, quoted, plain] of property.matchAll(LITERAL_OR_REFERENCE)) names.push(quoted ?? plain ?? '');
  return names.filter((name) => name !== '');
}

/** Returns the name and value of each secret that the gateway has inserted into a job's variables. */
export function injectedSecretsOf(
  headers: Readonly<Record<string, string>>,
  variables: JsonObject,
): readonly (readonly [name: string, value: string])[] {
  const injected = JSON.parse(headers[INJECTED_SECRETS_HEADER] ?? '[]') as readonly InjectedSecret[];
  return injected.flatMap(({ name, path, offset, length }) => {
    const text = path.reduce<JsonValue | undefined>(childOf, variables);
    return typeof text === 'string' ? [[name, text.slice(offset, offset + length)] as const] : [];
  });
}

function childOf(parent: JsonValue | undefined, step: string): JsonValue | undefined {
  if (parent === undefined) return undefined;
  if (isJsonList(parent)) return parent[Number(step)];
  return isJsonObject(parent) ? parent[step] : undefined;
}

interface Resolution {
  readonly resolved: readonly { readonly reference: string; readonly value: string }[];
  readonly errors: readonly { readonly reference: string; readonly message: string }[];
}

type Known = { readonly value: string } | { readonly problem: string };

/** Caches the secrets that the listeners have read from the server. */
export class ServerSecrets {
  readonly #known = new Map<string, Known>();

  /** Loads secrets from the server, and never rejects. While the server is unreachable, the known values are kept. */
  async load(names: readonly string[], tenantId: string, rest: Pick<RestGateway, 'post'>): Promise<void> {
    const all = [...new Set(names)].map(secretReferenceOf);
    for (let first = 0; first < all.length; first += SECRETS_PER_REQUEST) {
      const references = all.slice(first, first + SECRETS_PER_REQUEST);
      try {
        const { resolved, errors } = await rest.post<Resolution>('/secrets/resolve', {
          references,
          tenantId,
        });
        for (const { reference, value } of resolved) this.#known.set(idOf(reference, tenantId), { value });
        for (const { reference, message } of errors)
          this.#known.set(idOf(reference, tenantId), { problem: message });
      } catch (error) {
        for (const id of references.map((reference) => idOf(reference, tenantId))) {
          if (!('value' in (this.#known.get(id) ?? {}))) this.#known.set(id, { problem: messageOf(error) });
        }
      }
    }
  }

  /**
   * Returns the cached value of a server secret.
   * @throws ConnectorInputError if the secret has not been loaded
   */
  valueOf(name: string, tenantId: string): string {
    const reference = secretReferenceOf(name);
    const known = this.#known.get(idOf(reference, tenantId)) ?? { problem: 'It has not been read yet.' };
    if ('value' in known) return known.value;
    throw new ConnectorInputError(`The server has not given the secret '${reference}'. ${known.problem}`);
  }
}

function idOf(reference: string, tenantId: string): string {
  return JSON.stringify([tenantId, reference]);
}
