/**
 * Reads a form or an RPA script: a JSON object with an `id` and perhaps a `versionTag`. Nothing else of it matters to the engine
 * (spec 14 §2.1, §13, spec 30 §6.4).
 */
import type { ModelProblem } from '@grevy/bpmn';
import {
  canonicalJson,
  MAX_NUMBER_LENGTH,
  decodeUtf8,
  documentEntries,
  JSON_NULL,
  type JsonDocument,
} from '@grevy/protocol';
import {
  RejectedResource,
  type NamedResource,
  type ReadContext,
  type ResourceFile,
} from './deployed-resource.js';

const BLANK = /^\s*$/;

export function readJsonResource(
  kind: NamedResource['kind'],
  file: ResourceFile,
  context: Pick<ReadContext, 'earlier'>,
): NamedResource | RejectedResource {
  const { resourceName } = file;
  const unreadable = (problem: ModelProblem): RejectedResource =>
    new RejectedResource(
      `Failed to parse ${kind}Id from ${kind} JSON. '${resourceName}': ${problem.message}`,
      [problem],
    );
  const json = readObject(file.resource);
  if (!json.ok) return unreadable(json.problem);
  const properties = new Map(documentEntries(json.document));
  const id: unknown = JSON.parse(properties.get('id') ?? JSON_NULL);
  if (id === null) return new RejectedResource(`Expected the ${kind} id to be present, but none given`);
  if (typeof id !== 'string') return unreadable({ message: "Expected the property 'id' to be a string" });
  if (BLANK.test(id)) return new RejectedResource(`Expected the ${kind} id to be filled, but it is blank`);
  const versionTag: unknown = JSON.parse(properties.get('versionTag') ?? JSON_NULL) ?? '';
  if (typeof versionTag !== 'string') {
    return new RejectedResource(`'${resourceName}': Expected the property 'versionTag' to be a string`);
  }
  return withUniqueId({ kind, ...file, id, versionTag }, context);
}

/** Returns the resource, or a rejection if an earlier file of the same kind in the deployment has the same id. */
export function withUniqueId(
  read: NamedResource,
  context: Pick<ReadContext, 'earlier'>,
): NamedResource | RejectedResource {
  const { kind, id, resourceName } = read;
  for (const earlier of context.earlier) {
    if (earlier.kind === kind && earlier.id === id) {
      return new RejectedResource(
        `Expected the ${kind} ids to be unique within a deployment but found a duplicated id '${id}' ` +
          `in the resources '${earlier.resourceName}' and '${resourceName}'.`,
      );
    }
  }
  return read;
}

type ReadObject =
  | { readonly ok: true; readonly document: JsonDocument }
  | { readonly ok: false; readonly problem: ModelProblem };

function readObject(bytes: Uint8Array): ReadObject {
  const text = decodeUtf8(bytes);
  if (text === undefined)
    return { ok: false, problem: { message: 'Expected the file to be encoded in UTF-8. Save it as UTF-8' } };
  const json = canonicalJson(text);
  switch (json.kind) {
    case 'value':
      return json.type === 'OBJECT'
        ? { ok: true, document: json.text as JsonDocument }
        : {
            ok: false,
            problem: { message: `Expected the file to contain a JSON object, but was '${json.type}'` },
          };
    case 'empty':
      return {
        ok: false,
        problem: { message: 'Expected the file to contain a JSON object, but it is empty' },
      };
    case 'malformed':
      return { ok: false, problem: malformedAt(text, json.offset) };
    case 'integerOutOfRange':
      return {
        ok: false,
        problem: {
          message: `Expected integers of at most ${MAX_NUMBER_LENGTH} characters, but found a longer one`,
        },
      };
  }
}

function malformedAt(text: string, offset: number): ModelProblem {
  const lines = text.slice(0, offset).split(/\r\n|\r|\n/);
  const line = lines.length;
  return { message: `Malformed JSON at line ${line}, column ${(lines.at(-1)?.length ?? 0) + 1}`, line };
}
