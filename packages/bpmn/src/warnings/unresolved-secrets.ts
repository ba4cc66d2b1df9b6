/** Finds references to secrets that pass deployment, but whose values no worker gets (spec 36 §7). */
import { secretUsesOf, type SecretUse } from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import { isBpmn } from '../document/bpmn-document.js';
import { isNativeUserTask } from '../document/user-task.js';
import { isFeel } from '../expression/expression-compiler.js';
import { isWorkerJob } from './executed-extensions.js';

/**
 * Returns a message for each secret reference in an input mapping that will not be resolved.
 * @param owner the BPMN element that has the input mapping
 */
export function unresolvedSecrets(input: XmlElement, owner: XmlElement): ReadonlySet<string> {
  const source = input.attribute('source') ?? '';
  const uses = secretUsesOf(isFeel(source) ? source.slice(1) : JSON.stringify(source));
  return new Set(uses.flatMap((use) => faultOf(use, owner) ?? []));
}

function faultOf({ name, kind }: SecretUse, owner: XmlElement): string | undefined {
  const reference = `camunda.secrets.${name}`;
  if (kind === 'literal') {
    const written = /^[a-z_]\w*$/i.test(name) ? reference : `camunda.secrets.\`${name}\``;
    return `'${reference}' is plain text here, and is not replaced: write the expression =${written}, without quotes`;
  }
  if (!isWorkerJob(owner) && !(isBpmn(owner, 'userTask') && !isNativeUserTask(owner)))
    return `${reference} is not replaced: only the job of the element with the mapping gets a secret, and this ${owner.localName} has none`;
  if (kind !== 'computed') return undefined;
  return `a function or an operator gets the text '${reference}' here, and never the value of the secret. A name with a hyphen needs backticks`;
}
