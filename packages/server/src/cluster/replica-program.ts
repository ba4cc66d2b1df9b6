/** What runs on the threads of a broker that is one of several. */
import type { ReplicaProgram } from '@grevy/cluster';

/** The directory with a read model for each replica; undefined when the server keeps none. */
export type ReadModelLocation = string | undefined;

export function replicaProgram(own: ReadModelLocation): ReplicaProgram<ReadModelLocation> {
  return { entry: new URL('./replica-thread-main.js', import.meta.url), own };
}
