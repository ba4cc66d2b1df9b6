/** Asks a broker of the cluster. */
import type { BrokerQuestions } from '@grevy/cluster';
import { ClusterError } from '@grevy/cluster/errors';
import { QueryError, ReadModelError, ReadModelUnavailableError } from '@grevy/read-model';
import type { BrokerAnswer, BrokerQuestion } from './broker-question.js';

/**
 * @throws {ReadModelUnavailableError} when it cannot be asked now, or has nothing to answer from
 * @throws {QueryError} for a question that makes no sense
 */
export async function askBroker(
  questions: BrokerQuestions,
  nodeId: number,
  question: BrokerQuestion,
): Promise<unknown> {
  const answer = await questions.ask(nodeId, question).catch((error: unknown) => {
    if (!(error instanceof ClusterError)) throw error;
    throw new ReadModelUnavailableError(error.message, { cause: error });
  });
  // Only brokers of the same cluster answer.
  const { kind, ...rest } = answer as BrokerAnswer & { readonly message: string; readonly answer: unknown };
  if (kind === 'answer') return rest.answer;
  if (kind === 'query-error') throw new QueryError(rest.message);
  const text = `Broker ${nodeId} ${rest.message}`;
  throw kind === 'unavailable' ? new ReadModelUnavailableError(text) : new ReadModelError(text);
}
