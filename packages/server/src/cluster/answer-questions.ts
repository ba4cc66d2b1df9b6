/** A broker answers what the gateways of its cluster ask. */
import type { BrokerQuestions } from '@grevy/cluster';
import { banHere, type ManagedBroker } from '@grevy/operations';
import { answerRequest, QueryError, type ReadModel, ReadModelUnavailableError } from '@grevy/read-model';
import type { PartitionState } from '@grevy/rest';
import type { Runtime } from '@grevy/protocol';
import type { BrokerAnswer, BrokerQuestion } from './broker-question.js';
import { answerOfBackups } from '../backup/backups-of-brokers.js';
import type { ServerBackups } from '../backup/backups-of-server.js';
import type { BrokerRefusedRecords } from '../exporters/broker-refused-records.js';
import type { HistoryCopies } from './history-copies.js';
import { ClaimedWork } from './work-claims.js';

export interface AskedBroker {
  readonly managed: ManagedBroker;
  /** Of a partition that this broker has; undefined when it keeps none. */
  readModelOf(partitionId: number): ReadModel | undefined;
  /** For brokers that have lost theirs; undefined when it keeps none. */
  historyCopies(): HistoryCopies | undefined;
  /** Undefined when it has no store for them. */
  backups(): ServerBackups | undefined;
  readonly refusedRecords: BrokerRefusedRecords;
  /** Those that it leads. */
  partitions(isFresh: boolean): Promise<readonly PartitionState[]>;
}

export function answerQuestions(questions: BrokerQuestions, broker: AskedBroker, runtime: Runtime): void {
  const work = new ClaimedWork(runtime);
  // All processes of a cluster are of this software.
  questions.answer((question) => answerTo(question as BrokerQuestion, broker, work));
}

async function answerTo(
  question: BrokerQuestion,
  broker: AskedBroker,
  work: ClaimedWork,
): Promise<BrokerAnswer> {
  try {
    switch (question.kind) {
      case 'read-model': {
        const readModel = broker.readModelOf(question.partitionId);
        if (readModel === undefined) {
          return { kind: 'unavailable', message: 'keeps no read model (setting grevy.readModel.enabled)' };
        }
        return { kind: 'answer', answer: await answerRequest(readModel, question.request) };
      }
      case 'history': {
        const copies = broker.historyCopies();
        if (copies === undefined) return { kind: 'unavailable', message: 'keeps no history' };
        return { kind: 'answer', answer: await copies.piece(question) };
      }
      case 'partitions':
        return { kind: 'answer', answer: await broker.partitions(question.isFresh === true) };
      case 'backups':
        return { kind: 'answer', answer: await answerOfBackups(broker.backups(), question) };
      case 'backup-step': {
        const backups = broker.backups();
        if (backups === undefined) return { kind: 'unavailable', message: 'has no store for backups' };
        return { kind: 'answer', answer: await backups.carryOut(question.step, question.backupId) };
      }
      case 'exporting':
        return { kind: 'answer', answer: await broker.managed.operateAll(question.operation) };
      case 'refused-records':
        return { kind: 'answer', answer: await broker.refusedRecords.carryOut(question.step) };
      case 'ban':
        return { kind: 'answer', answer: await banHere(broker.managed, question.processInstanceKey) };
      case 'claim':
        return { kind: 'answer', answer: work.claim(question) };
      default:
        return { kind: 'failure', message: 'is of a version that does not know the question' };
    }
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    // The gateway then asks another replica.
    if (error instanceof ReadModelUnavailableError)
      return { kind: 'unavailable', message: `cannot answer. ${message}` };
    return { kind: error instanceof QueryError ? 'query-error' : 'failure', message };
  }
}
