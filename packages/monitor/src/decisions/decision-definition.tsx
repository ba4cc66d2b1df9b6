/** Shows the table or expression of a deployed decision, without any evaluation results. */
import type { DecisionDefinition, SearchPage } from '@grevy/api';
import { formatRejection } from '../format/rejections.js';
import { DownloadModel } from '../parts/download-model.js';
import { Loading } from '../parts/loading.js';
import { getText, post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { Logic } from './rules.js';

interface DecisionLogicProps {
  readonly decisionId: string;
  /** The version to show, or undefined for the latest version. */
  readonly version: number | undefined;
  readonly tenantId: string | undefined;
}

export function DecisionLogic({ decisionId, version, tenantId }: DecisionLogicProps) {
  const request = {
    filter: { decisionDefinitionId: decisionId, version, tenantId },
    sort: [{ field: 'version', order: 'DESC' }],
    page: { limit: 1 },
  };
  const found = useQuery(JSON.stringify(request), (signal) =>
    post<SearchPage<DecisionDefinition>>('/decision-definitions/search', request, signal),
  ).value;
  const definition = found?.items[0];
  const key = definition?.decisionDefinitionKey;
  const { value: xml, rejection } = useQuery(key, () => getText(`/decision-definitions/${key}/xml`), never);
  if (rejection !== undefined) return <p class="nothing">{formatRejection(rejection)}</p>;
  if (found?.items.length === 0) return <p class="nothing">This decision is not deployed.</p>;
  if (definition === undefined || xml === undefined) return <Loading />;
  return (
    <div class="decision-logic" tabIndex={0}>
      <header>
        <h2>
          {definition.name} <span class="soft">version {definition.version}</span>
        </h2>
        <DownloadModel xml={xml} id={decisionId} version={definition.version} extension="dmn" />
      </header>
      <Logic xml={xml} decisionId={decisionId} />
    </div>
  );
}
