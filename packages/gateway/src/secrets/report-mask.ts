/**
 * Replaces secret values in a worker's report with their references, for example when the worker returns its input variables or
 * quotes a request in an error (ADR 225).
 */
import { type JobResultValue, type JsonDocument, NO_JOB_RESULT, secretReferenceOf } from '@grevy/protocol';
import { isSetting } from '@grevy/runtime/secrets/credential-names';
import {
  isEchoedNumber,
  type MaskedSecret,
  MIN_MASKED_PART_CHARACTERS,
  withoutCredentials,
  withoutEchoes,
  withoutSecrets,
} from '@grevy/runtime/secrets/secret-masking';
import { parseVariables } from '../variables.js';
import type { NamedValue } from './secret-source.js';

/** Matches a string (key or value) or a number in canonical JSON text. */
const JSON_SCALAR = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

export type Mask = Pick<ReportMask, 'message' | 'string' | 'variables' | 'result'>;

export class ReportMask {
  readonly #secrets: readonly MaskedSecret[];

  /**
   * Creates a mask that hides the given secrets in what a worker reports. The gateway cannot know how a worker uses a secret, so
   * it treats each as a credential unless its name or value shows that it is an ordinary setting.
   */
  constructor(values: Iterable<NamedValue>) {
    this.#secrets = [...values]
      .filter(([, value]) => value.length >= MIN_MASKED_PART_CHARACTERS)
      .map(([name, value]) => ({
        value,
        replacement: secretReferenceOf(name),
        isSetting: isSetting(name, value),
      }));
  }

  message(text: string): string {
    return withoutSecrets(text, this.#secrets);
  }

  string(text: string): string {
    return this.#secrets.length === 0 ? text : withoutCredentials(text, this.#secrets);
  }

  variables(document: JsonDocument): JsonDocument {
    if (this.#secrets.length === 0) return document;
    let fieldName = '';
    const text = document.replace(JSON_SCALAR, (literal, offset: number) => {
      if (!literal.startsWith('"')) return this.#number(literal, fieldName);
      const string = JSON.parse(literal) as string;
      if (document[offset + literal.length] !== ':') return JSON.stringify(this.string(string));
      fieldName = string;
      return JSON.stringify(withoutEchoes(string, this.#secrets));
    });
    return parseVariables(text);
  }

  #number(digits: string, fieldName: string): string {
    const secret = this.#secrets.find(({ value, isSetting }) => value === digits && isSetting !== true);
    return secret && isEchoedNumber(digits, fieldName) ? JSON.stringify(secret.replacement) : digits;
  }

  result(result: JobResultValue): JobResultValue {
    if (this.#secrets.length === 0 || result === NO_JOB_RESULT) return result;
    const activateElements = result.activateElements.map((each) => ({
      ...each,
      variables: this.variables(each.variables),
    }));
    return { ...result, activateElements };
  }
}

export const NO_MASK = new ReportMask([]);
