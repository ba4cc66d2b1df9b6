/** The base class of a read model that forwards its queries to another thread or process. */
import type { Access } from '@grevy/protocol';
import { MaskingReadModel } from '../masking/masking-read-model.js';
import type { Progress } from '../progress.js';
import type { EntityKind, Page, Query, Row } from '../query.js';
import type { Queries } from '../queries/queries.js';
import type { ReadModel } from '../read-model.js';
import type { Request } from './request.js';

export abstract class RequestingReadModel
  extends MaskingReadModel
  implements Omit<ReadModel, 'reached' | 'onChange' | 'close'>
{
  progress(): Promise<readonly Progress[]> {
    return this.request({ kind: 'progress' }) as Promise<readonly Progress[]>;
  }

  protected searchUnmasked(
    entity: EntityKind,
    query: Query,
    access: Access,
    signal?: AbortSignal,
  ): Promise<Page> {
    return this.request({ kind: 'search', entity, query, access }, signal) as Promise<Page>;
  }

  protected findUnmasked(entity: EntityKind, key: string, access: Access): Promise<Row | undefined> {
    return this.request({ kind: 'find', entity, key, access }) as Promise<Row | undefined>;
  }

  protected askUnmasked<Name extends keyof Queries>(
    name: Name,
    query: Queries[Name]['query'],
    access: Access,
    signal?: AbortSignal,
  ): Promise<Queries[Name]['result']> {
    return this.request({ kind: 'ask', name, query, access }, signal) as Promise<Queries[Name]['result']>;
  }

  /** Sends a request. The receiver responds with the result of the `ReadModel` method that the request names. */
  protected abstract request(request: Request, signal?: AbortSignal): Promise<unknown>;
}
