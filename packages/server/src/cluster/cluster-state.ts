/** The partitions of a cluster as the API `/v2` shows them: each as its leader sees it. */
import type { BrokerQuestions } from '@grevy/cluster';
import type { PartitionState } from '@grevy/rest';
import { askBroker } from './ask-broker.js';

/** Without those that nobody leads now. */
export async function partitionsOfCluster(
  questions: BrokerQuestions,
  isFresh = false,
): Promise<readonly PartitionState[]> {
  const leaders = new Set((questions.partitions ?? []).flatMap(({ nodeIds }) => nodeIds.slice(0, 1)));
  const states = await Promise.all(
    [...leaders].map(
      (nodeId) =>
        askBroker(questions, nodeId, { kind: 'partitions', isFresh }).catch(() => []) as Promise<
          readonly PartitionState[]
        >,
    ),
  );
  return states.flat().sort((one, other) => one.partitionId - other.partitionId);
}
