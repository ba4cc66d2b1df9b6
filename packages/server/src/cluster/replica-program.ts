/** What runs on the threads of a broker that is one of several. */
import type { ReplicaProgram } from '@grevy/cluster';

/** Undefined when the server keeps no read model. */
export type ReadModelLocation =
  { readonly dataDirectory: string; readonly reservedBytes: number } | undefined;

export function replicaProgram(own: ReadModelLocation): ReplicaProgram<ReadModelLocation> {
  return { entry: new URL('./replica-thread-main.js', import.meta.url), own };
}
