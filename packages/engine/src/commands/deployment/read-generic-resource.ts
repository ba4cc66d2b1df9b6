/** Reads a file that is no model, form or RPA script. Its name is its id, and its content may be anything (spec 30 §6.4). */
import { modelKindOf } from '@grevy/bpmn';
import { decodeUtf8 } from '@grevy/protocol';
import {
  RejectedResource,
  type NamedResource,
  type ReadContext,
  type ResourceFile,
} from './deployed-resource.js';
import { withUniqueId } from './read-json-resource.js';

export function readGenericResource(
  file: ResourceFile,
  context: ReadContext,
): NamedResource | RejectedResource {
  const { resourceName } = file;
  if (resourceName.trim() === '')
    return new RejectedResource('Expected the resource to have a name, but it is blank');
  const extension = intendedExtension(file);
  if (extension === undefined)
    return withUniqueId({ kind: 'resource', ...file, id: resourceName, versionTag: '' }, context);
  const message = `The file looks like a .${extension} file, but its name does not end with .${extension}`;
  return new RejectedResource(`\n'${resourceName}': unknown resource type. ${message}`, [{ message }]);
}

/**
 * Returns the extension that a misnamed model should have. Storing such a model as a generic file would let its deployment
 * succeed without changing any process.
 */
function intendedExtension({ resourceName, resource }: ResourceFile): string | undefined {
  const given = /\.(\w{3,4})\s*$/.exec(resourceName)?.[1]?.toLowerCase() ?? '';
  if (given === 'rpa') return given;
  return (
    ['bpmn', 'dmn', 'form'].find((known) => sortedLetters(known) === sortedLetters(given)) ??
    modelKindOf(resource) ??
    (given !== 'json' && isFormOfModeler(decodeUtf8(resource) ?? '') ? 'form' : undefined)
  );
}

function sortedLetters(word: string): string {
  return word.split('').sort().join('');
}

function isFormOfModeler(text: string): boolean {
  return (
    text.trimStart().startsWith('{') && text.includes('"components"') && text.includes('"schemaVersion"')
  );
}
