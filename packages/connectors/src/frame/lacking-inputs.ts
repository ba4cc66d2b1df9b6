/** Rejects the settings that a built-in connector does not implement, which stops its job or its listener (spec 34 §2.6). */
import type { JsonObject, JsonValue } from '@grevy/client';
import {
  type LackingInput,
  problemOfValue,
  problemsOfSettings,
  problemsOfSources,
} from '@grevy/api/lacking-connector-inputs';
import { ConnectorInputError } from '../errors.js';
import type { DeployedElement } from '../gateway/deployed-model.js';
import { childrenOf, isJsonObject, plainText } from '../json.js';
import type { Settings } from './output.js';

/** The variable that holds an input, which is the first part of its name. */
export function variableOf(inputName: string): string {
  return inputName.split('.')[0]?.trim() ?? '';
}

/**
 * Rejects the inputs that a built-in connector does not implement.
 * @throws ConnectorInputError that names each such input to which the element's mappings have given a value
 */
export function rejectLackingInputs(
  lacking: readonly LackingInput[],
  element: DeployedElement,
  variables: JsonObject,
): void {
  const mapped = new Set(element.inputs.map(({ target }) => variableOf(target)));
  const sources = element.inputs.map(({ target, source }) => [target, source] as const);
  reject(
    lacking
      .filter(({ name }) => mapped.has(variableOf(name)))
      .flatMap((input) => {
        if (input.exceptCredential) return problemsOfSources(input, sources, 'input');
        const value = input.name.split('.').reduce(fieldOf, variables);
        return isEmpty(value) ? [] : (problemOfValue(input, plainText(value), 'input') ?? []);
      }),
  );
}

/**
 * Rejects the properties that a built-in inbound connector does not implement.
 * @throws ConnectorInputError that names each such property that has a value
 */
export function rejectLackingProperties(type: string, properties: Settings): void {
  const settings = Object.entries(properties).map(([name, text = '']) => [name, text] as const);
  reject(problemsOfSettings(type, settings, 'property'));
}

function reject(problems: readonly string[]): void {
  if (problems.length > 0) throw new ConnectorInputError(problems.join(' '));
}

function fieldOf(value: JsonValue, name: string): JsonValue {
  return isJsonObject(value) ? (value[name] ?? null) : null;
}

function isEmpty(value: JsonValue): boolean {
  if (value === null || value === '') return true;
  return typeof value === 'object' && childrenOf(value).every(([, item]) => isEmpty(item));
}
