/**
 * Collects from all brokers which periods are missing from their history. The management endpoint of a broker or of a standalone
 * gateway reports the result.
 */
import type { BrokerRequests } from '@grevy/cluster';
import type { HistoryControl, HistoryReport } from '@grevy/management';
import { messageOf } from '@grevy/protocol/message-of';
import type { MissingHistory } from '@grevy/read-model';
import { callBroker } from '../cluster/call-broker.js';
import type { ServerReadModel } from './server-read-model.js';

export type OwnHistory = Pick<ServerReadModel, 'missingHistory' | 'acceptLoss'>;

/**
 * Reports the history that this broker's read models lack, and accepts its loss if requested.
 * @returns the missing history, including any whose loss this call has accepted
 */
export async function missingHistoryHere(
  own: OwnHistory | undefined,
  acceptsLoss: boolean,
): Promise<readonly MissingHistory[]> {
  const missing = own?.missingHistory() ?? [];
  if (acceptsLoss) await own?.acceptLoss([...new Set(missing.map(({ partitionId }) => partitionId))]);
  return missing;
}

/**
 * Returns the operations on the missing history of a single broker.
 * @param own the broker's read model; undefined if it has none
 */
export function historyOfSingleBroker(own: OwnHistory | undefined): HistoryControl {
  return controlOf(async (acceptsLoss) => {
    const missing = await missingHistoryHere(own, acceptsLoss);
    return { missingHistory: missing.map((each) => ({ brokerId: 0, ...each })), problems: [] };
  });
}

export function historyOfCluster(requests: BrokerRequests): HistoryControl {
  return controlOf(async (acceptsLoss) => {
    const { brokerIds = [] } = requests;
    const problems = brokerIds.length === 0 ? ['No broker is known yet.'] : [];
    const missing = await Promise.all(
      brokerIds.map(async (brokerId) => {
        try {
          const answer = await callBroker(requests, brokerId, { kind: 'missing-history', acceptsLoss });
          return (answer as readonly MissingHistory[]).map((each) => ({ brokerId, ...each }));
        } catch (error) {
          const reason = messageOf(error);
          problems.push(`Broker ${brokerId} has not taken part; repeat the request later (${reason}).`);
          return [];
        }
      }),
    );
    return { missingHistory: missing.flat(), problems };
  });
}

function controlOf(report: (acceptsLoss: boolean) => Promise<HistoryReport>): HistoryControl {
  return { list: () => report(false), acceptLoss: () => report(true) };
}
