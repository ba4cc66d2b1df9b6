/** The outbound connectors whose jobs have an incident or wait for a retry, with the errors of each element. */
import type { Job, JobType } from '@grevy/api';
import { CONNECTOR_NAMES } from '@grevy/api/connector-types';
import { causeOf, summaryOf } from '@grevy/api/error-messages';
import { CONNECTOR_WORKER } from '@grevy/protocol/restored-copy';
import { DEFAULT_TENANT, toJobTypes, toProcess } from '../address.js';
import { counted } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { ShowFailedJobs, useFailedJobs } from '../job-types/failed-jobs.js';
import { State } from '../parts/icon.js';

export interface FailingConnector {
  readonly type: string;
  readonly incidents: number;
  readonly backingOff: number;
}

/**
 * Returns the connector job types that have incidents or jobs waiting for a retry. Custom connectors are recognized by their
 * worker's name.
 */
export function failingConnectorsAmong(types: readonly JobType[]): readonly FailingConnector[] {
  return types
    .filter(
      ({ type, workers }) =>
        CONNECTOR_NAMES.has(type) || workers.some(({ name }) => name === CONNECTOR_WORKER),
    )
    .map(({ type, failed, backlog }) => ({
      type,
      incidents: failed,
      backingOff: backlog.find(({ reason }) => reason === 'BACKOFF')?.count ?? 0,
    }))
    .filter(({ incidents, backingOff }) => incidents + backingOff > 0)
    .sort((one, other) => one.type.localeCompare(other.type));
}

export function FailingCalls({
  connector: { type, incidents, backingOff },
}: {
  connector: FailingConnector;
}) {
  const { value: groups = [], rejection } = useFailedJobs(type, placeAndCauseOf);
  const name = CONNECTOR_NAMES.get(type) ?? type;
  const counts = [
    ...(incidents > 0 ? [counted(incidents, 'incident')] : []),
    ...(backingOff > 0 ? [`${counted(backingOff, 'job')} waiting for a retry`] : []),
  ];
  return (
    <section aria-label={`Failing calls of ${name}`}>
      <h2>
        <a class="link" href={toJobTypes(type)}>
          {name} connector
        </a>{' '}
        <span class="red">· {counts.join(', ')}</span>
      </h2>
      {rejection !== undefined && <p role="alert">{formatRejection(rejection)}</p>}
      {groups.map((group) => {
        const { processDefinitionId, elementId, tenantId, errorMessage } = group.newest;
        return (
          <div class="failing-call" key={group.id}>
            <p>
              <State name="incident" size={10} label="" />{' '}
              <a class="link" href={toProcess(processDefinitionId, '', undefined, tenantId)}>
                {processDefinitionId}
              </a>{' '}
              › {elementId}
              {tenantId !== DEFAULT_TENANT && `, tenant ${tenantId}`} · <ShowFailedJobs group={group} />
            </p>
            <p class="soft">{summaryOf(errorMessage ?? '')}</p>
          </div>
        );
      })}
    </section>
  );
}

function placeAndCauseOf({ tenantId, processDefinitionId, elementId, errorMessage }: Job): string {
  return JSON.stringify([tenantId, processDefinitionId, elementId, causeOf(errorMessage ?? '')]);
}
