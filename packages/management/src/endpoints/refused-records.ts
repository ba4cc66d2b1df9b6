/** `/actuator/exporting/refused`: lists the records that targets have refused, and retries or discards them, on all brokers. */
import { json, NOT_FOUND, NOT_STARTED, type Endpoint } from '../endpoint.js';

/** What one broker keeps for one exporter of one partition. */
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
  /** Those that still hold records. */
  readonly files: readonly RefusedRecordsFile[];
  /** What could not be done, such as asking a broker that is down. The rest has been done. */
  readonly problems: readonly string[];
}

/** Each takes the id of the only exporter that it concerns, or undefined for all. */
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
      const report = await control()?.[action](query.get('exporter') ?? undefined);
      if (report === undefined) return NOT_STARTED;
      const { problems } = report;
      return problems.length === 0 ? json(report) : json({ message: problems.join(' '), ...report }, 503);
    },
  };
}
