/**
 * Loads the YAML parser on demand. Loading it takes longer than reading and checking all settings, and most servers have no file.
 */
import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import type { Alias, Document, LineCounter, Scalar, YAMLMap, YAMLSeq } from 'yaml';

let loaded: typeof Yaml | undefined;

function yaml(): typeof Yaml {
  return (loaded ??= createRequire(import.meta.url)('yaml') as typeof Yaml);
}

export interface ParsedYaml {
  readonly documents: readonly Document[];
  /** Maps an offset in the text to its line. */
  readonly lines: LineCounter;
}

export function parseYaml(text: string): ParsedYaml {
  const { LineCounter, parseAllDocuments } = yaml();
  const lines = new LineCounter();
  return { documents: [...parseAllDocuments(text, { lineCounter: lines })], lines };
}

export const isAlias = (node: unknown): node is Alias => yaml().isAlias(node);
export const isMap = (node: unknown): node is YAMLMap => yaml().isMap(node);
export const isScalar = (node: unknown): node is Scalar => yaml().isScalar(node);
export const isSeq = (node: unknown): node is YAMLSeq => yaml().isSeq(node);
