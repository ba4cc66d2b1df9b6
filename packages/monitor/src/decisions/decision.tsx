/** The page of one decision evaluation. It shows the result, the matched rules and the decision requirements diagram. */
import type { DecisionInstance, ProcessInstance, SearchPage, WholeDecisionInstance } from '@grevy/api';
import { toInstance } from '../address.js';
import { hasNestedObject } from '../format/json.js';
import { State } from '../parts/icon.js';
import { CaseName, CaseNames } from '../parts/case-names.js';
import { Time } from '../parts/time.js';
import { get, getText, post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { JsonValue } from '../values/json-value.js';
import { type Column, dataOfInputs, type DecisionTable, decisionTableOf } from './decision-table.js';
import { Requirements } from './requirements.js';
import { outputsOf, resultText, valuesText } from './result.js';
import { Logic } from './rules.js';
import { QueryStatus } from '../parts/query-status.js';

interface Facts {
  readonly evaluation: WholeDecisionInstance;
  readonly xml: string;
  /** The name of the process that evaluated the decision. */
  readonly processName: string;
  /** The results of all decisions in the same evaluation, keyed by decision ID. */
  readonly results: ReadonlyMap<string, string>;
}

export function DecisionPage({ evaluationKey }: { evaluationKey: string }) {
  const { value: facts, rejection } = useQuery(
    evaluationKey,
    (signal) => factsOf(evaluationKey, signal),
    never,
  );
  if (rejection !== undefined || facts === undefined) {
    return (
      <main class="decision">
        <QueryStatus value={undefined} rejection={rejection} />
      </main>
    );
  }
  const { evaluation, xml, results, processName } = facts;
  const table = decisionTableOf(xml, evaluation.decisionDefinitionId);
  const numbers = evaluation.matchedRules.map(({ ruleIndex }) => ruleIndex);
  const isUnmatched = table !== undefined && numbers.length === 0;
  const { processInstanceKey } = evaluation;
  return (
    <main class="decision">
      <div class="title-bar">
        {processInstanceKey !== null && (
          <nav class="crumbs" aria-label="Evaluated for">
            <a href={toInstance(processInstanceKey)}>
              <span>{processName}&nbsp;</span>
              <CaseNames keys={[processInstanceKey]}>
                <CaseName instanceKey={processInstanceKey} />
              </CaseNames>
            </a>
          </nav>
        )}
        <h1>{evaluation.decisionDefinitionName}</h1>
        <p class="counts num">
          <span>version {evaluation.decisionDefinitionVersion}</span>
          <span>
            <Time date={evaluation.evaluationDate} />
          </span>
        </p>
      </div>
      <div class="result">
        {evaluation.state === 'FAILED' ? (
          <span class="red">
            <State name="incident" size={12} label="failed" /> {evaluation.evaluationFailure}
          </span>
        ) : isUnmatched && evaluation.result === 'null' ? (
          <span class="red">No rule matched</span>
        ) : (
          <>
            <span class="soft">Result</span> <Outputs table={table} result={evaluation.result} />
            {isUnmatched && <span class="soft">by default, because no rule matched</span>}
            {numbers.length > 0 && (
              <span class="soft">
                because {numbers.length === 1 ? 'rule' : 'rules'} {numbers.join(', ')} matched
              </span>
            )}
          </>
        )}
      </div>
      <div class="board">
        <Requirements
          xml={xml}
          decisionId={evaluation.decisionDefinitionId}
          results={new Map([...inputTexts(xml, table, evaluation), ...results])}
        />
        <Logic xml={xml} decisionId={evaluation.decisionDefinitionId} evaluation={evaluation} />
      </div>
    </main>
  );
}

/** Shows the result of a decision. If it has several outputs, each value follows the label of its table column. */
function Outputs({ table, result }: { table: DecisionTable | undefined; result: string }) {
  if (hasNestedObject(result))
    return (
      <div class="nested" tabIndex={0}>
        <JsonValue json={result} />
      </div>
    );
  const outputs = outputsOf(result);
  if (outputs === undefined) return <b>{resultText(result)}</b>;
  const labelOf = (name: string) =>
    table?.outputs.find(({ expression }) => expression === name)?.label ?? name;
  return (
    <>
      {[...outputs].map(([name, value]) => (
        <span key={name} class="output">
          {labelOf(name)} <b>{value}</b>
        </span>
      ))}
    </>
  );
}

/** Returns the evaluated input values as text, keyed by the ID of their input data element in the diagram. */
function inputTexts(
  xml: string,
  table: DecisionTable | undefined,
  { evaluatedInputs }: WholeDecisionInstance,
): ReadonlyMap<string, string> {
  if (table === undefined) return new Map();
  const valueOf = (column: Column) =>
    evaluatedInputs.find(({ inputId }) => inputId === column.id)?.inputValue ?? 'null';
  return new Map(
    [...dataOfInputs(xml, table)]
      .filter(([, inputs]) => inputs.length > 0)
      .map(([id, inputs]) => [id, inputs.map((column) => valuesText(valueOf(column))).join(', ')]),
  );
}

async function factsOf(key: string, signal: AbortSignal): Promise<Facts> {
  const evaluation = await get<WholeDecisionInstance>(
    `/decision-instances/${encodeURIComponent(key)}`,
    signal,
  );
  const { decisionDefinitionKey, decisionEvaluationKey, processInstanceKey } = evaluation;
  const [xml, instance, others] = await Promise.all([
    getText(`/decision-definitions/${decisionDefinitionKey}/xml`),
    // The process instance may have been deleted since the evaluation, so a failure to load it is ignored.
    processInstanceKey === null
      ? undefined
      : get<ProcessInstance>(`/process-instances/${processInstanceKey}`, signal).catch(() => undefined),
    post<SearchPage<DecisionInstance>>(
      '/decision-instances/search',
      { filter: { decisionEvaluationKey } },
      signal,
    ),
  ]);
  return {
    evaluation,
    processName: instance?.processDefinitionName ?? instance?.processDefinitionId ?? 'Instance',
    xml,
    results: new Map(
      others.items.map(({ decisionDefinitionId, result }) => [decisionDefinitionId, valuesText(result)]),
    ),
  };
}
