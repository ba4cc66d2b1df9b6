/** Reads the properties of an inbound element, which are text or FEEL and may name secrets (spec 34 §4.1). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { nameInSecretReference } from '@grevy/protocol';
import { ConnectorInputError } from '../errors.js';
import { compileExpression, durationMs, evaluateExpression } from '../frame/expressions.js';
import { settingOf, type Settings } from '../frame/output.js';
import { type Input, input, type InputFields, type InputValues } from '../input.js';
import { isJsonObject } from '../json.js';
import { rejectLeftPlaceholders } from '../secrets/left-placeholders.js';
import { replaceReferences } from '../secrets/server-secrets.js';
import { PLACEHOLDER, type UsedSecrets } from '../secrets/used-secrets.js';

/**
 * The properties of an inbound element. Secrets are replaced in the model's text before it is evaluated, so data that an
 * expression reads cannot name a secret. They are looked up at every use, so a rotated secret needs no restart. Mistakes throw a
 * `ConnectorInputError`.
 */
export class ElementProperties {
  constructor(
    private readonly settings: Settings,
    private readonly secrets: UsedSecrets,
  ) {}

  has(name: string): boolean {
    return settingOf(this.settings, name) !== undefined;
  }

  /** The FEEL text of a property that is always an expression. */
  expression(name: string): string | undefined {
    const text = settingOf(this.settings, name);
    if (text === undefined) return undefined;
    // The secret is escaped, because its placeholder is inside a string literal, which a quote in the secret would end.
    const replaced = text.replace(PLACEHOLDER, (placeholder) =>
      JSON.stringify(this.secrets.replaceIn(placeholder, text)).slice(1, -1),
    );
    return replaceReferences(replaced, (secret) => this.secrets.ofServer(secret));
  }

  /**
   * Checks the expressions of these properties, so that a syntax error or a missing secret is found before the first event
   * arrives.
   */
  checkExpressions(...names: readonly string[]): void {
    for (const name of names) {
      const text = this.expression(name);
      if (text !== undefined) compileExpression(name, text);
    }
  }

  requireExpression(name: string): void {
    if (!this.has(name)) throw new ConnectorInputError(`The property '${name}' is missing or empty.`);
    this.checkExpressions(name);
  }

  /** Evaluates a property as an expression. Returns null if the element does not have the property. */
  evaluate(name: string, variables: JsonObject): JsonValue {
    const text = this.expression(name);
    return text === undefined ? null : evaluateExpression(name, text, variables);
  }

  /**
   * Like `evaluate`, but returns null if the expression fails. It is for expressions that look for credentials, which may be
   * absent.
   */
  evaluateOrNull(name: string, variables: JsonObject): JsonValue {
    try {
      return this.evaluate(name, variables);
    } catch (error) {
      if (error instanceof ConnectorInputError) return null;
      throw error;
    }
  }

  /** Reads one property by its full name. */
  read<T>(name: string, type: Input<T>): T {
    return checked(type, this.#valueOf(name, {}), name);
  }

  durationMs(name: string): number | undefined {
    const text = this.read(name, input.optional(input.text));
    return text === undefined ? undefined : durationMs(name, text);
  }

  /** Reads the properties as inputs, nested by the dots in their names, as input mappings would nest them. */
  inputs<F extends InputFields>(fields: F, variables: JsonObject = {}): InputValues<F> {
    let values: JsonValue = {};
    for (const name of Object.keys(this.settings)) {
      const path = name.split('.');
      if (Object.hasOwn(fields, path[0] ?? '') && this.has(name))
        values = withValue(values, path, this.#valueOf(name, variables));
    }
    return checked(input.object(fields), values, '');
  }

  #valueOf(name: string, variables: JsonObject): JsonValue {
    const text = settingOf(this.settings, name);
    if (text === undefined) return null;
    const value = text.startsWith('=') ? this.evaluate(name, variables) : this.#staticValue(text);
    rejectLeftPlaceholders(name, value, [name], this.secrets);
    this.secrets.credentials.inInput(name, value);
    return value;
  }

  #staticValue(text: string): string {
    const secret = nameInSecretReference(text.trim());
    return secret === undefined ? this.secrets.replaceIn(text) : this.secrets.ofServer(secret);
  }
}

function withValue(parent: JsonValue, [name, ...below]: readonly string[], value: JsonValue): JsonValue {
  if (name === undefined) return value;
  const entries = isJsonObject(parent) ? parent : {};
  const child = Object.hasOwn(entries, name) ? entries[name] : null;
  return { ...entries, [name]: withValue(child ?? null, below, value) };
}

/**
 * Reads a value with an input type, and rewords its errors. Their messages mention input mappings, which an inbound element does
 * not have.
 */
function checked<T>(type: Input<T>, value: JsonValue, path: string): T {
  try {
    return type(value, path);
  } catch (error) {
    if (!(error instanceof ConnectorInputError)) throw error;
    throw new ConnectorInputError(
      error.message.replace("input '", "property '").replace('input mappings', 'properties'),
    );
  }
}
