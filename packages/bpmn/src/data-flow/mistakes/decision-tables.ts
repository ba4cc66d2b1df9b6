/** Finds mistakes in the columns, cells and rules of decision tables. */
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { Budget } from '../budget.js';
import type { DataFlow } from '../data-flow.js';
import { cellProblems, wordsOf, type IsVariable } from '../decision-tables/cell-problems.js';
import { RuleProblems } from '../decision-tables/rule-problems.js';
import {
  constantsOf,
  readTable,
  typeOf,
  type Column,
  type Table,
  type TableProblem,
} from '../decision-tables/table.js';
import { childrenOf } from '../decision-variables.js';
import { Inference } from '../inference.js';
import { kindOf } from '../shape.js';
import { expectedOptions, misspeltOutputs } from './misspelt-outputs.js';
import type { Mistake } from './mistake.js';

export function* decisionTableMistakes(flow: DataFlow): Generator<Mistake> {
  const files = new Map(
    [...flow.models.decisions.values()].map(({ file, xml }) => [file, xml.parent ?? xml]),
  );
  const tables = [...files].flatMap(([file, root]) =>
    [...descendantsOf(root)].flatMap((xml) =>
      xml.localName === 'decisionTable' ? { file, ...readTable(xml) } : [],
    ),
  );
  const isVariable = variablesOf(flow, [...files.values()], tables);
  // Comparing rules has its own budget, so that a huge table cannot use up the budget for the other checks.
  const budget = new Budget();
  const getsIntegers = integerInputsOf(flow, budget);
  const expected = expectedOptions(flow);
  for (const { file, ...table } of tables) {
    for (const output of table.outputs) yield* misspeltOutputs(file, output, expected);
    const problems = [
      ...table.malformedRules,
      ...columnProblems(table),
      ...[...table.inputs, ...table.outputs].flatMap((column) => [...cellProblems(column, isVariable)]),
      ...new RuleProblems(table, budget, getsIntegers).find(),
    ];
    if (budget.isExhausted) {
      const message = 'The analysis has reached a limit, so not all rules of this table were compared.';
      yield { kind: 'incomplete', place: { file, xml: table.xml }, message };
    }
    for (const [xml, message, evidence] of problems) {
      // A finding with `isCertain` makes a strict check fail. A proven problem gets that flag only if the project has a contract
      // file.
      const isCertain = evidence === 'proven' && flow.models.contract !== undefined;
      yield { kind: 'decision-table', place: { file, xml }, message, isCertain };
    }
  }
}

/**
 * Returns a predicate that tells whether an input of a decision table is always an integer. That is so if the project's contract
 * file makes it an integer at every task that calls the decision.
 */
function integerInputsOf({ reads }: DataFlow, budget: Budget): (input: Column) => boolean {
  const byInput = Map.groupBy(reads, ({ place }) => place.xml?.parent);
  return ({ xml, name }) =>
    byInput.get(xml)?.every(({ read }) => {
      if (read.kind !== 'variable') return true;
      const { shape } = new Inference(budget).expression(name, read.scope);
      return kindOf(shape) === 'number' && shape.isInteger === true;
    }) === true;
}

/**
 * Returns a predicate that tells whether an unquoted word in a decision table cell is a variable, or a string whose quotes were
 * forgotten. The word counts as a variable if a model writes it, declares it as input data, or reads it outside such cells.
 */
function variablesOf(
  { reads }: DataFlow,
  roots: readonly XmlElement[],
  tables: readonly Table[],
): IsVariable {
  const cells = tables
    .flatMap(({ inputs, outputs }) => [...inputs, ...outputs])
    .flatMap((column) => [...column.cells.values()]);
  const withWords = new Set<XmlElement | undefined>(
    cells.filter((cell) => wordsOf(cell).length > 0).map(({ xml }) => xml),
  );
  const declared = roots
    .flatMap((root) => childrenOf(root, 'inputData'))
    .flatMap((data) => [data, ...childrenOf(data, 'variable')].map((xml) => xml.attribute('name')));
  const readElsewhere = reads.flatMap(({ read, place }) =>
    read.kind === 'variable' && read.found === undefined && !withWords.has(place.xml) ? read.name : [],
  );
  const known = new Set([...declared, ...readElsewhere]);
  const byCell = Map.groupBy(reads, ({ place }) => place.xml);
  // An unquoted word is also accepted as a variable in two special cases, so that it is not reported here:
  // - The cell was not analysed, because no decision uses its business knowledge model.
  // - The word is one of the input's known string values. Another check reports that mistake.
  return (name, cell) =>
    known.has(name) ||
    (byCell
      .get(cell)
      ?.some(({ read }) =>
        read.kind === 'comparison'
          ? read.operand.shape.strings.has(name)
          : read.kind === 'variable' && read.name === name && read.found !== undefined,
      ) ??
      true);
}

function* columnProblems({ xml, hitPolicy, inputs, outputs }: Table): Generator<TableProblem> {
  for (const { name, xml: input } of inputs)
    if (/^"[^"]+"$/.test(name))
      yield [
        input,
        `The input expression ${name} is in quotes, so the rules test this string instead of a variable.`,
      ];
  for (const [name, [, second]] of Map.groupBy(outputs, (output) => output.name))
    if (second !== undefined)
      yield [second.xml, `Two outputs have the name '${name}', so the result has only one of them.`];
  if (
    ['PRIORITY', 'OUTPUT ORDER'].includes(hitPolicy) &&
    outputs.every(({ allowed }) => allowed === undefined)
  )
    yield [
      xml,
      `The hit policy ${hitPolicy} sorts by the outputValues of the outputs, but no output lists any, so the order of the rules decides.`,
    ];
  const aggregation = xml.attribute('aggregation');
  if (aggregation === undefined) return;
  const values = outputs.flatMap(({ cells }) => [...cells.values()]).flatMap(constantsOf);
  if (hitPolicy !== 'COLLECT')
    yield [
      xml,
      `The aggregation ${aggregation} is ignored, because the hit policy is ${hitPolicy} instead of COLLECT.`,
    ];
  else if (aggregation !== 'COUNT' && values.some((value) => typeOf(value) !== 'number'))
    yield [xml, `The aggregation ${aggregation} needs numbers, but the output has other values.`];
}
