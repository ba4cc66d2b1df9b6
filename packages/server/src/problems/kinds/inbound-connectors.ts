/**
 * Finds inbound connectors that are down, or could not read an event. It is a problem even if only one of several connector
 * runtimes is affected, because each runtime may consume its own share of a topic.
 */
import { FULL_ACCESS } from '@grevy/protocol';
import { connectorOverviewOf } from '@grevy/rest';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import type { Finding, ProblemCheck } from '../problem-check.js';
import { RUNNING, searchOf } from '../summed-groups.js';

export const INBOUND_CONNECTORS: ProblemCheck = {
  needsNoReadModel: true,
  async find({ state, nowMs }) {
    const { items } = connectorOverviewOf(await state.connectors.list(), FULL_ACCESS);
    const findings = new Map<string, Finding>();
    for (const { tenantId, processDefinitionId, elements, problems } of items) {
      const [elementId, errorMessage] = [elements[0]?.elementId, problems[0]?.problem];
      if (errorMessage === undefined) continue;
      const key = JSON.stringify([tenantId, processDefinitionId, elementId]);
      findings.set(key, {
        key,
        tenantId,
        processDefinitionId,
        processDefinitionName: null,
        count: 1,
        sinceDate: new Date(nowMs).toISOString(),
        search: searchOf({ state: RUNNING }),
        elementId,
        errorMessage,
        mayBeTransient: errorReasonOf(errorMessage)?.kind === 'CONNECTOR_NOT_RUNNING',
      });
    }
    return [...findings.values()];
  },
};
