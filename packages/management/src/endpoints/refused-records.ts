/** `/actuator/exporting/refused`: lists the records that targets have refused, and retries or discards them, on all brokers. */
import { NOT_FOUND, type Endpoint, reportResponse } from '../endpoint.js';

/** The file of refused records that one broker keeps for one exporter of one partition. */
export interface RefusedRecordsFile {
  readonly brokerId: number;
  readonly partitionId: number;
  readonly exporterId: string;
  readonly records: number;
  readonly path: string;
}

export interface RefusedRecordsReport {
  /** Records that the request has exported or discarded; 0 for a listing. */
  readonly resolved: number;
  /** The files that still contain refused records. */
  readonly files: readonly RefusedRecordsFile[];
  /** The parts of the request that have failed, such as querying a broker that is down. The other parts have succeeded. */
  readonly problems: readonly string[];
}

/** The operations on refused records. Each takes the id of one exporter, or undefined for all exporters. */
export interface RefusedRecordsControl {
  list(exporterId: string | undefined): Promise<RefusedRecordsReport>;
  retry(exporterId: string | undefined): Promise<RefusedRecordsReport>;
  discard(exporterId: string | undefined): Promise<RefusedRecordsReport>;
}

const ACTIONS: ReadonlyMap<string, keyof RefusedRecordsControl> = new Map([
  ['GET ', 'list'],
  ['POST retry', 'retry'],
  ['POST discard', 'discard'],
] as const);

export function refusedRecords(control: () => RefusedRecordsControl | undefined): Endpoint {
  return {
    id: 'exporting',
    path: '/actuator/exporting/refused',
    methods: ['GET', 'POST'],
    async answer({ method, below, query }) {
      const action = ACTIONS.get(`${method} ${below.join('/')}`);
      if (action === undefined) return NOT_FOUND;
      return reportResponse(await control()?.[action](query.get('exporter') ?? undefined));
    },
  };
}
