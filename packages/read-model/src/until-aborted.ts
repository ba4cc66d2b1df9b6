/** Binds the queries of a read model to the lifetime of their caller. */
import type { ReadModel } from './read-model.js';

export type QueriedReadModel = Omit<ReadModel, 'onChange' | 'close'>;

/** Wraps a read model so that its queries end when the signal is aborted. */
export function untilAborted(readModel: QueriedReadModel, signal: AbortSignal | undefined): QueriedReadModel {
  if (signal === undefined) return readModel;
  return {
    search: (kind, query, access) => readModel.search(kind, query, access, signal),
    find: (kind, key, access) => readModel.find(kind, key, access),
    ask: (name, query, access) => readModel.ask(name, query, access, signal),
    progress: () => readModel.progress(),
    reached: (partitionId, position, timeoutMs) => readModel.reached(partitionId, position, timeoutMs),
  };
}
