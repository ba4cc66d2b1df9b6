/** Checks where `camunda.secrets.NAME` may be used (spec 36 §7). Anywhere else, no worker would get the value. */
import { secretUsesOf, type SecretUse } from '@grevy/feel/syntax';

/**
 * Matches a valid secret name. The name is a file in the secret store's directory, so it must not be a path that leads elsewhere.
 */
const NAME = /^\w[\w.-]*$/;

/**
 * Returns the problems of the secret references in an input mapping.
 * @param expression the source of an input mapping, without its leading `=`
 */
export function checkSecretsOfInput(expression: string): readonly string[] {
  return [...new Set(secretUsesOf(expression).flatMap((use) => problemOf(use) ?? []))];
}

/**
 * Returns a violation if an expression refers to a secret where none is allowed.
 * @param expression an expression other than the source of an input mapping, without its leading `=`
 */
export function checkNoSecrets(expression: string): readonly string[] {
  if (secretUsesOf(expression).every(({ kind }) => kind === 'literal')) return [];
  return [
    'camunda.secrets can be used only in the source of an input mapping, because only a job gets secrets',
  ];
}

function problemOf({ name, kind }: SecretUse): string | undefined {
  if (kind === 'literal') return undefined;
  if (name === '')
    return 'Expected camunda.secrets to be followed by the name of a secret, as in camunda.secrets.API_KEY';
  if (!NAME.test(name))
    return `Expected the name of the secret '${name}' to have only the letters A to Z, digits, '_', '-' and '.', and to begin with neither of the last two`;
  if (kind !== 'list' && kind !== 'branch context') return undefined;
  const place = kind === 'list' ? 'a list' : 'a context in a branch of if';
  return `The secret '${name}' cannot be used inside ${place}. Give it an input mapping of its own`;
}
