// Read models that answer on the thread of the test, alone or as the shards of a cluster.
import { FULL_ACCESS } from '@grevy/protocol';
import { MergedReadModel } from '../../src/merging/merged-read-model.js';
import { Projection } from '../../src/projection/projection.js';
import type { Request } from '../../src/requests/request.js';
import { RequestingReadModel } from '../../src/requests/requesting-read-model.js';
import { openDatabase } from '../../src/storage/open-database.js';
import type { Database } from '../../src/storage/sqlite.js';
import { decodeResult } from '../../src/thread/decode-result.js';
import { RequestHandler } from '../../src/thread/request-handler.js';

export class StoredReadModel extends RequestingReadModel {
  readonly #handler: RequestHandler;
  constructor(source: string | Database) {
    super();
    this.#handler =
      typeof source === 'string' ? new RequestHandler(source) : new RequestHandler('', () => source);
  }
  reached = () => Promise.resolve(true);
  onChange = () => () => undefined;
  close = () => Promise.resolve();
  protected async request(request: Request): Promise<unknown> {
    return decodeResult(request, this.#handler.to(request));
  }
}

/** The read model of what these engines have written so far. */
export function readModelOf(...engines): StoredReadModel {
  const database = openDatabase(':memory:');
  for (const engine of engines) {
    const records = engine.storedRecords ?? engine.records;
    const projection = new Projection(database, records[0].partitionId);
    for (const record of records) projection.apply(record);
    projection.write();
  }
  return new StoredReadModel(database);
}

/** @param readModels one for each partition, in their order */
export function mergedOf(readModels: readonly StoredReadModel[]): MergedReadModel {
  const shards = readModels.map((readModel, index) => ({ partitionIds: [index + 1], readModel }));
  return new MergedReadModel({
    shards: () => shards,
    onChange: () => () => undefined,
    close: async () => {},
  });
}

/** The access of a person who has each of these permissions for the listed processes. */
export function permitted(onProcesses: Record<string, readonly string[]>, otherGrants = {}) {
  const scopes = Object.entries(onProcesses).map(([name, resourceIds]) => [
    name,
    { resourceIds, properties: [] },
  ]);
  const grants = { PROCESS_DEFINITION: Object.fromEntries(scopes), ...otherGrants };
  return { ...FULL_ACCESS, permissions: { kind: 'granted', grants, username: 'ada', groups: [] } };
}

export const masking = (...maskedVariables: string[]) => ({ ...FULL_ACCESS, maskedVariables });
