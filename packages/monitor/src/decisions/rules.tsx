/** The rules or the expression of a decision, and what one evaluation has made of them. */
import type { WholeDecisionInstance } from '@grevy/api';
import { State } from '../parts/icon.js';
import { type Column, type DecisionTable, decisionTableOf, literalExpressionOf } from './decision-table.js';

const HIT_POLICIES: Readonly<Record<string, string>> = {
  UNIQUE: 'At most one rule can match.',
  FIRST: 'The first matching rule applies.',
  ANY: 'All rules that match have the same result.',
  'RULE ORDER': 'All matching rules apply, in rule order.',
  COLLECT: 'All matching rules apply.',
};

interface LogicProps {
  readonly xml: string;
  readonly decisionId: string;
  readonly evaluation?: WholeDecisionInstance;
}

export function Logic({ xml, decisionId, evaluation }: LogicProps) {
  const table = decisionTableOf(xml, decisionId);
  if (table !== undefined) return <Rules table={table} evaluation={evaluation} />;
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
}: {
  table: DecisionTable;
  evaluation: WholeDecisionInstance | undefined;
}) {
  const { inputs, outputs, rules, hitPolicy } = table;
  const matched = new Map(evaluation?.matchedRules.map((rule) => [rule.ruleId, rule]));
  const [only] = evaluation?.matchedRules.length === 1 ? evaluation.matchedRules : [];
  const valueOf = (column: Column) =>
    evaluation?.evaluatedInputs.find(({ inputId }) => inputId === column.id)?.inputValue ?? '';
  const hasNotes = rules.some(({ note }) => note !== '');
  const outputClass = (index: number) => (index === 0 ? 'out first' : 'out');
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
            <tr key={rule.id} data-row-id={rule.id} class={matched.has(rule.id) ? 'hit' : ''}>
              <th class="no num">
                {matched.has(rule.id) && <State name="done" size={12} label="matched" />}
                {number + 1}
              </th>
              {rule.inputs.map((entry, index) => (
                <td key={index} data-label={inputs[index]?.label} class={isAny(entry) ? 'any' : ''}>
                  {isAny(entry) ? '–' : entry}
                </td>
              ))}
              {rule.outputs.map((entry, index) => (
                <td key={index} data-label={outputs[index]?.label} class={outputClass(index)}>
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
