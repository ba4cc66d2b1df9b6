/**
 * Finds misspelt output values in a decision table. The check for comparisons that are never true would miss them if another rule
 * has the correct spelling.
 */
import { ContractFlow } from '../contract-flow.js';
import type { DataFlow } from '../data-flow.js';
import { constantsOf, type Column } from '../decision-tables/table.js';
import { literalOf } from '../literals.js';
import type { Mistake } from './mistake.js';
import { similarNames } from './similar-names.js';

/**
 * Matches the words in an output value. Shorter parts are ignored, because they are often codes, as in `CLASS_II`, `BBB-` and
 * `XXXL`.
 */
const WORDS = /\p{L}\p{Ll}{2,}|\p{Lu}{5,}/gu;

/**
 * Returns the string values that a model tests for or that the contract lists. Without a contract, the set is empty, because a
 * worker may expect any value.
 */
export function expectedOptions(flow: DataFlow): ReadonlySet<string> {
  const options = new Set<string>();
  if (!(flow instanceof ContractFlow)) return options;
  const { reads, exchanges } = flow;
  for (const { read } of reads) {
    const literal = read.kind === 'comparison' && literalOf(read.other);
    if (typeof literal === 'string') options.add(literal);
  }
  const payloads = new Set(exchanges.all.flatMap(({ supplies }) => supplies ?? []));
  const shapes = new Set(
    [...payloads].flatMap(({ fields }) => [...fields.values()].map(({ shape }) => shape)),
  );
  for (const { strings, item, object } of shapes) {
    for (const option of strings) options.add(option);
    for (const { shape } of object?.fields.values() ?? []) shapes.add(shape);
    if (item !== undefined) shapes.add(item);
  }
  return options;
}

export function* misspeltOutputs(
  file: string,
  column: Column,
  expected: ReadonlySet<string>,
): Generator<Mistake> {
  if (column.allowed?.text) return;
  const outputs = [...column.cells].flatMap(([number, cell]) =>
    constantsOf(cell).flatMap((option) =>
      typeof option === 'string' ? { number, xml: cell.xml, option } : [],
    ),
  );
  const right = new Set(outputs.map(({ option }) => option).filter((option) => expected.has(option)));
  for (const { number, xml, option } of outputs) {
    if (right.has(option)) continue;
    const meant = similarNames(option, right).find(
      ({ name, isTypo }) => isTypo && wordsOf(name) !== wordsOf(option),
    );
    if (meant === undefined) continue;
    const message = `Rule ${number}, column '${column.name}': no model and no worker expects "${option}". Did you mean "${meant.name}", as in another rule? If both are right, list them in the column's output values.`;
    // A replaced letter is not a certain typo, because it often gives another word, such as Iceland for Ireland.
    const isCertain =
      option.length !== meant.name.length || sortedLetters(option) === sortedLetters(meant.name);
    yield { kind: 'decision-table', place: { file, xml }, message, isCertain };
  }
}

function wordsOf(option: string): string | undefined {
  return option.match(WORDS)?.join();
}

function sortedLetters(option: string): string {
  return Array.from(option.toLowerCase()).sort().join('');
}
