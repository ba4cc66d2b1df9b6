/**
 * Shows the rules or the expression of a decision. Given an evaluation, it also shows the input values and highlights the matched
 * rules.
 */
import type { PreviewEvaluation } from '@grevy/api/preview';
import { State } from '../parts/icon.js';
import { type Column, type DecisionTable, decisionTableOf, literalExpressionOf } from './decision-table.js';

const HIT_POLICIES: Readonly<Record<string, string>> = {
  UNIQUE: 'At most one rule can match.',
  FIRST: 'The first matching rule applies.',
  ANY: 'All rules that match have the same result.',
  'RULE ORDER': 'All matching rules apply, in rule order.',
  COLLECT: 'All matching rules apply.',
  'COLLECT SUM': 'All matching rules apply, and the result is the sum of their outputs.',
  'COLLECT MIN': 'All matching rules apply, and the result is the smallest of their outputs.',
  'COLLECT MAX': 'All matching rules apply, and the result is the largest of their outputs.',
  'COLLECT COUNT': 'All matching rules apply, and the result is the number of these rules.',
};

/** The parts of a decision instance that a table shows. */
type Evaluation = Pick<PreviewEvaluation, 'evaluatedInputs' | 'matchedRules'>;

/**
 * An error in one cell of a decision table. `rule` and `column` count from 0, and the output columns come after the input
 * columns.
 */
interface CellError {
  readonly rule: number;
  readonly column: number;
  readonly message: string;
}

interface LogicProps {
  readonly xml: string;
  readonly decisionId: string;
  readonly evaluation?: Evaluation | undefined;
  readonly cellErrors?: readonly CellError[];
}

export function Logic({ xml, decisionId, evaluation, cellErrors = [] }: LogicProps) {
  const table = decisionTableOf(xml, decisionId);
  if (table !== undefined) return <Rules table={table} evaluation={evaluation} cellErrors={cellErrors} />;
  return (
    <section class="rules" aria-label="Expression">
      <p class="soft">This decision is an expression, not a table.</p>
      <pre>{literalExpressionOf(xml, decisionId)}</pre>
    </section>
  );
}

function Rules({
  table,
  evaluation,
  cellErrors,
}: {
  table: DecisionTable;
  evaluation: Evaluation | undefined;
  cellErrors: readonly CellError[];
}) {
  const { inputs, outputs, rules, hitPolicy } = table;
  const matched = new Set(evaluation?.matchedRules.map(({ ruleIndex }) => ruleIndex - 1));
  const [only] = evaluation?.matchedRules.length === 1 ? evaluation.matchedRules : [];
  const valueOf = (column: Column) =>
    evaluation?.evaluatedInputs.find(({ inputId }) => inputId === column.id)?.inputValue ?? '';
  const hasNotes = rules.some(({ note }) => note !== '');
  const outputClass = (index: number) => (index === 0 ? 'out first' : 'out');
  const cellProps = (rule: number, column: number, names: string) => {
    const error = cellErrors.find((each) => each.rule === rule && each.column === column);
    return error === undefined ? { class: names } : { class: `${names} wrong`, title: error.message };
  };
  return (
    <section class="rules" aria-label="Rules" tabIndex={0}>
      <table>
        <thead>
          <tr class="names">
            <td class="no" />
            {inputs.map((column) => (
              <th key={column.id} scope="col">
                {column.label}
                {column.expression !== column.label && <small>{column.expression}</small>}
              </th>
            ))}
            {outputs.map((column, index) => (
              <th key={column.id} scope="col" class={outputClass(index)}>
                {column.label}
                {column.expression !== column.label && <small>{column.expression}</small>}
              </th>
            ))}
            {hasNotes && <th class="wide-only">Note</th>}
          </tr>
          {evaluation !== undefined && (
            <tr class="actual">
              <th class="no">Values</th>
              {inputs.map((column) => (
                <td key={column.id} data-label={column.label}>
                  {valueOf(column)}
                </td>
              ))}
              {outputs.map((column, index) => (
                <td key={column.id} class={outputClass(index)} data-label={column.label}>
                  {only?.evaluatedOutputs.find(({ outputId }) => outputId === column.id)?.outputValue}
                </td>
              ))}
              {hasNotes && <td class="wide-only" />}
            </tr>
          )}
        </thead>
        <tbody>
          {rules.map((rule, number) => (
            <tr key={number} data-row-id={rule.id} class={matched.has(number) ? 'hit' : ''}>
              <th class="no num">
                {matched.has(number) && <State name="done" size={12} label="matched" />}
                {number + 1}
              </th>
              {rule.inputs.map((entry, index) => (
                <td
                  key={index}
                  data-label={inputs[index]?.label}
                  {...cellProps(number, index, isAny(entry) ? 'any' : '')}
                >
                  {isAny(entry) ? '–' : entry}
                </td>
              ))}
              {rule.outputs.map((entry, index) => (
                <td
                  key={index}
                  data-label={outputs[index]?.label}
                  {...cellProps(number, inputs.length + index, outputClass(index))}
                >
                  {entry}
                </td>
              ))}
              {hasNotes && <td class="note wide-only">{rule.note}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      <p class="soft hit-rule">
        {HIT_POLICIES[hitPolicy] ?? hitPolicy}
        <span class="wide-only"> A dash matches any value.</span>
      </p>
    </section>
  );
}

const isAny = (entry: string) => entry === '' || entry === '-';
