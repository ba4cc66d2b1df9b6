/**
 * The endpoint `/actuator/history`. It lists the periods that are missing from the history, and lets an operator accept their
 * loss on all brokers.
 */
import { NOT_FOUND, type Endpoint, reportResponse } from '../endpoint.js';

/** A period of which a partition lacks some or all history. */
export interface MissingPeriod {
  readonly partitionId: number;
  /** The start of the period in ISO 8601, or null if the period reaches back to the beginning. */
  readonly from: string | null;
  readonly until: string;
}

export interface HistoryReport {
  /** The periods that the history lacks. After `acceptLoss`, these are the periods whose loss was accepted. */
  readonly missingHistory: readonly (MissingPeriod & { readonly brokerId: number })[];
  /** The parts of the request that have failed, such as querying a broker that is down. The other parts have succeeded. */
  readonly problems: readonly string[];
}

export interface HistoryControl {
  list(): Promise<HistoryReport>;
  acceptLoss(): Promise<HistoryReport>;
}

const ACTIONS: ReadonlyMap<string, keyof HistoryControl> = new Map([
  ['GET ', 'list'],
  ['POST accept-loss', 'acceptLoss'],
] as const);

export function history(control: () => HistoryControl | undefined): Endpoint {
  return {
    id: 'history',
    path: '/actuator/history',
    methods: ['GET', 'POST'],
    async answer({ method, below }) {
      const action = ACTIONS.get(`${method} ${below.join('/')}`);
      if (action === undefined) return NOT_FOUND;
      return reportResponse(await control()?.[action]());
    },
  };
}
