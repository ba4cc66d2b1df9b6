/** The decisions screen. It lists evaluations, newest first. If a decision is selected, its rules appear above the list. */
import type { DecisionDefinition, DecisionInstance, SearchPage } from '@grevy/api';
import { FIRST_SEARCH_DEPTHS } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { DEFAULT_TENANT, setQuery, toDecision, toInstance } from '../address.js';
import { CaseName, CaseNames } from '../parts/case-names.js';
import { Checkbox } from '../parts/checkbox.js';
import { State } from '../parts/icon.js';
import { ListTable } from '../parts/list-table.js';
import { LoadingOf } from '../parts/loading.js';
import { Permitted } from '../parts/permitted.js';
import { Time } from '../parts/time.js';
import { post } from '../server/request.js';
import { searchToDepth, useSearchDepth } from '../server/search-depth.js';
import { anyChange, useQuery } from '../server/use-query.js';
import { counted, numberText } from '../format/numbers.js';
import { useDeniedText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import { DecisionLogic } from './decision-definition.js';
import { valuesText } from './result.js';
import { withTenant } from '../format/tenants.js';
import { ofOneTenant } from '../process/versions.js';

const ROWS_PER_PAGE = 100;
const MAX_DEFINITIONS = 1_000;

const optionOf = ({ decisionDefinitionId, tenantId }: DecisionDefinition) =>
  withTenant(decisionDefinitionId, tenantId);

export function Decisions({ query }: { query: URLSearchParams }) {
  const id = query.get('name') ?? '';
  const version = query.get('version') ?? '';
  const definitions = useQuery('decision definitions', latestDefinitions, anyChange).value?.items ?? [];
  const withId = definitions.filter((each) => each.decisionDefinitionId === id);
  const [chosen] = ofOneTenant(withId, query.get('tenant'));
  const tenantId = query.get('tenant') ?? (withId.length > 1 ? chosen?.tenantId : undefined);
  const choose = (option: string) => {
    const { decisionDefinitionId: name = '', tenantId: tenant = '' } =
      definitions.find((each) => optionOf(each) === option) ?? {};
    setQuery({ name, version: '', tenant: tenant === DEFAULT_TENANT ? '' : tenant });
  };
  const filter = {
    tenantId,
    ...(id !== '' && { decisionDefinitionId: id }),
    ...(/^\d+$/.test(version) && { decisionDefinitionVersion: Number(version) }),
    ...(query.get('failed') === 'true' && { state: 'FAILED' }),
  };
  const [limit, setLimit] = useState(ROWS_PER_PAGE);
  const { depth, deepen } = useSearchDepth(JSON.stringify(filter), FIRST_SEARCH_DEPTHS.decisions);
  const { value, rejection } = useQuery(
    JSON.stringify([filter, limit, depth]),
    (signal) => evaluations(filter, limit, depth, signal),
    anyChange,
  );
  const toRead = NEEDS.readEvaluations(id === '' ? undefined : id);
  const mayRead = useDeniedText(toRead) === undefined;
  const total = value?.page.totalItems ?? 0;
  return (
    <main class="process all decisions">
      <div class="title-bar">
        <h1>Decisions</h1>
        <select
          aria-label="Decision"
          value={chosen === undefined ? id : optionOf(chosen)}
          onChange={({ currentTarget }) => choose(currentTarget.value)}
        >
          <option value="">All decisions</option>
          {id !== '' && chosen === undefined && <option value={id}>{id}</option>}
          {definitions.map((each) => (
            <option key={optionOf(each)} value={optionOf(each)}>
              {withTenant(each.name, each.tenantId)}
            </option>
          ))}
        </select>
        {version !== '' && (
          <button type="button" class="link" onClick={() => setQuery({ version: '' })}>
            version {version} only
          </button>
        )}
        <Checkbox
          isChecked={query.get('failed') === 'true'}
          onChange={(isChecked) => setQuery({ failed: isChecked ? 'true' : '' })}
        >
          Failed only
        </Checkbox>
        <p class="counts num">
          {value !== undefined && mayRead && (
            <span>
              <b>
                {numberText(total)}
                {value.page.hasMoreTotalItems ? '+' : ''}
              </b>{' '}
              {total === 1 ? 'evaluation' : 'evaluations'}
            </span>
          )}
        </p>
      </div>
      {id !== '' && (
        <Permitted needs={NEEDS.readRules(id)} denial="You cannot view the rules.">
          <DecisionLogic decisionId={id} version={filter.decisionDefinitionVersion} tenantId={tenantId} />
        </Permitted>
      )}
      <Permitted needs={toRead} denial="You cannot view evaluations.">
        <div class="rows">
          <ListTable class="evaluations" headings={['Time', 'Decision', 'Result', 'Case']}>
            <CaseNames keys={value?.items.map(({ processInstanceKey }) => processInstanceKey)}>
              {value?.items.map((decision) => (
                <DecisionRow key={decision.decisionEvaluationInstanceKey} decision={decision} />
              ))}
            </CaseNames>
          </ListTable>
          <LoadingOf value={value} rejection={rejection} />
          {value?.items.length === 0 && value.searchedSince === undefined && (
            <p class="nothing">No evaluations found.</p>
          )}
          {value?.searchedSince !== undefined && total <= value.items.length && (
            <p class="nothing">
              Only the evaluations since <Time date={value.searchedSince} /> were searched.{' '}
              <button type="button" class="link" onClick={deepen}>
                Search older evaluations
              </button>
            </p>
          )}
          {value !== undefined && total > value.items.length && (
            <p class="nothing">
              <button type="button" class="link" onClick={() => setLimit(limit + ROWS_PER_PAGE)}>
                Show {counted(Math.min(ROWS_PER_PAGE, total - value.items.length), 'more', 'more')}
              </button>
            </p>
          )}
        </div>
      </Permitted>
    </main>
  );
}

function DecisionRow({ decision }: { decision: DecisionInstance }) {
  const to = toDecision(decision.decisionEvaluationInstanceKey);
  const hasFailed = decision.state === 'FAILED';
  const { processInstanceKey } = decision;
  return (
    <tr data-row tabIndex={-1} data-open={to}>
      <td class="num">
        <Time date={decision.evaluationDate} />
      </td>
      <td>
        <a href={to}>{decision.decisionDefinitionName}</a>
      </td>
      <td class={`reason${hasFailed ? ' red' : ''}`}>
        {hasFailed && <State name="incident" size={10} />}
        {hasFailed ? decision.evaluationFailure : valuesText(decision.result)}
      </td>
      <td>
        {processInstanceKey !== null && (
          <a href={toInstance(processInstanceKey)}>
            <CaseName instanceKey={processInstanceKey} />
          </a>
        )}
      </td>
    </tr>
  );
}

function evaluations(
  filter: object,
  limit: number,
  depth: number,
  signal: AbortSignal,
): Promise<SearchPage<DecisionInstance>> {
  const sort = [{ field: 'evaluationDate', order: 'DESC' }];
  return searchToDepth('/decision-instances/search', depth, { filter, sort, page: { limit } }, signal);
}

function latestDefinitions(signal: AbortSignal): Promise<SearchPage<DecisionDefinition>> {
  const request = { filter: { isLatestVersion: true }, page: { limit: MAX_DEFINITIONS } };
  return post('/decision-definitions/search', request, signal);
}
