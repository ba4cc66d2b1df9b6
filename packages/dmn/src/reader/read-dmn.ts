/** Parses the bytes of a DMN file into a model, or returns the reasons why the file is invalid. */
import { parseXml, validate, type XmlElement } from '@grevy/xml';
import { DmnModel } from '../model/dmn-model.js';
import { dmnSchema } from '../schema/dmn-schema.js';
import { attribute } from './element-access.js';
import { ModelReader, type DmnProblem } from './model-reader.js';
import type { DmnReadMeter } from './read-meter.js';
import { Requirements } from './requirements.js';
import { MissingElement, UnexpectedModel } from './unexpected-model.js';

export type DmnReadResult = { readonly ok: true; readonly model: DmnModel } | DmnReadFailure;

export interface DmnReadFailure {
  readonly ok: false;
  /**
   * The kind is `UNEXPECTED` where Zeebe's reader throws a Java exception. A deployment reports such a failure with the name of
   * the resource, like any other unexpected failure.
   */
  readonly kind: 'INVALID' | 'UNEXPECTED';
  /** All failures of the file, one per line, in Zeebe's wording. */
  readonly failure: string;
  /** The location and cause of the failure, if Zeebe's message omits them. */
  readonly detail?: string;
}

export interface ReadDmnOptions {
  /** Is called with each reason of a failure and its place. */
  readonly onProblem?: (problem: DmnProblem) => void;
  /** Receives counts of the work while the file is read. */
  readonly meter?: DmnReadMeter | undefined;
  /** Whether a server has stored the file. It may then be in UTF-16 without a byte order mark, or declare another encoding than its mark. */
  readonly isStored?: boolean;
}

type Read =
  | { readonly ok: true; readonly model: DmnModel }
  | (DmnReadFailure & { readonly problems?: readonly DmnProblem[] });

const UNPARSABLE = 'Failed to parse DMN: org.camunda.bpm.model.dmn.DmnModelException: Unable to parse model';

/**
 * Reads a DMN file of version 1.1 to 1.5. It must be valid against the schema of its version, and all its
 * expressions must be FEEL that can be parsed: one that cannot makes the whole file invalid.
 */
export function readDmn(
  bytes: Uint8Array,
  { onProblem, meter, isStored = false }: ReadDmnOptions = {},
): DmnReadResult {
  const read = readFile(bytes, meter, isStored);
  if (read.ok) return read;
  const { problems = [{ message: read.failure }], ...failure } = read;
  for (const problem of problems) onProblem?.(problem);
  return failure;
}

function readFile(bytes: Uint8Array, meter: DmnReadMeter | undefined, isStored: boolean): Read {
  const parsed = parseXml(bytes, meter, isStored ? 'stored' : 'new');
  if (!parsed.ok) return unparsable(parsed.fatal.line, parsed.fatal.message);
  const { root } = parsed.document;
  const schema = dmnSchema(root.namespace);
  if (schema === undefined) {
    return unparsable(root.line, `namespace "${root.namespace}" is none of DMN 1.1 to 1.5`);
  }
  const violation = validate(parsed.document, schema);
  if (violation !== undefined) return unparsable(violation.line, violation.message);
  if (root.localName !== 'definitions') {
    const failure = `The root element must be 'definitions', but is '${root.name}'`;
    return { ok: false, kind: 'UNEXPECTED', failure };
  }
  try {
    return readDefinitions(root, meter);
  } catch (error) {
    if (error instanceof MissingElement || error instanceof UnexpectedModel) {
      return { ok: false, kind: 'UNEXPECTED', failure: error.message };
    }
    throw error;
  }
}

function readDefinitions(definitions: XmlElement, meter: DmnReadMeter | undefined): Read {
  const resolved = Requirements.of(definitions);
  if (!resolved.ok) return { ok: false, kind: 'INVALID', failure: resolved.failure };
  const reader = new ModelReader(resolved.requirements, meter);
  const decisions = reader.decisions(definitions);
  if (decisions === undefined) {
    const { problems } = reader;
    return {
      ok: false,
      kind: 'INVALID',
      failure: problems.map(({ message }) => message).join('\n'),
      problems,
    };
  }
  const id = attribute(definitions, 'id');
  const name = attribute(definitions, 'name');
  return { ok: true, model: new DmnModel(id, name, attribute(definitions, 'namespace'), decisions) };
}

function unparsable(line: number, reason: string): Read {
  return {
    ok: false,
    kind: 'INVALID',
    failure: UNPARSABLE,
    detail: `line ${line}: ${reason}`,
    problems: [{ message: reason, line }],
  };
}
