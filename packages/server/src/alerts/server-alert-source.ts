/** Answers the exporters of alerts from the read model of the whole cluster, and from the workers of all gateways. */
import { summaryOf } from '@grevy/api/error-messages';
import { isLoopIncident } from '@grevy/engine';
import type {
  AlertKind,
  AlertSource,
  Condition,
  ConditionReading,
  IncidentMessage,
} from '@grevy/notifications';
import { FULL_ACCESS, type JobStreamSpec, type Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { catchUp, HIDDEN_TEXT, type IncidentCause, type LogEnds, type ReadModel } from '@grevy/read-model';
import type { WorkerSurvey } from '../cluster/worker-survey.js';
import { MAX_ALERT_GROUPS } from '../limits.js';
import { deadlineConditions, incidentConditions, loopConditions, unservedConditions } from './conditions.js';

export interface AlertSourceDependencies {
  readonly readModel: ReadModel;
  readonly logEnds: () => Promise<LogEnds>;
  readonly survey: Pick<WorkerSurvey, 'workers'>;
  /** Every gateway opens its streams at every broker. */
  readonly streams: Iterable<JobStreamSpec>;
  /** The engine's clock, which may be controlled. */
  readonly clock: Pick<Runtime, 'now'>;
  readonly maskedVariables: readonly string[];
}

type Findings = Omit<ConditionReading, 'kind'>;

export class ServerAlertSource implements AlertSource {
  constructor(private readonly dependencies: AlertSourceDependencies) {}

  async conditions(kinds: readonly AlertKind[]): Promise<readonly ConditionReading[]> {
    const { readModel, logEnds, survey, streams, clock } = this.dependencies;
    const nowMs = clock.now();
    const query = { limit: MAX_ALERT_GROUPS, isPeriodic: true } as const;
    const lag = await catchUp(readModel, await logEnds()).then(() => undefined, messageOf);
    const found = <Group>(groups: readonly Group[], conditions: readonly Condition[]): Findings => ({
      conditions,
      problem:
        groups.length < query.limit ? lag : `There are ${query.limit} causes or more (MAX_ALERT_GROUPS).`,
    });
    const isLoop = ({ errorType, causeBeginning }: IncidentCause) =>
      kinds.includes('stopped-loops') && isLoopIncident({ errorType, errorMessage: causeBeginning });
    let causes: readonly IncidentCause[] | undefined;

    const read = async (kind: AlertKind): Promise<Findings> => {
      // The incidents in a lagging read model have happened, but its jobs and instances may have ended in time.
      if (kind === 'incidents' || kind === 'stopped-loops') {
        causes ??= await readModel.ask('incident-causes', query, FULL_ACCESS);
        if (kind === 'stopped-loops') return found(causes, loopConditions(causes.filter(isLoop)));
        return found(causes, incidentConditions(causes.filter((cause) => !isLoop(cause))));
      }
      if (lag !== undefined) return found([], []);
      switch (kind) {
        case 'deadlines': {
          const missed = await readModel.ask('missed-deadlines', { nowMs, limit: query.limit }, FULL_ACCESS);
          return found(missed, deadlineConditions(missed, nowMs));
        }
        case 'unserved-jobs': {
          const queues = await readModel.ask('job-queues', query, FULL_ACCESS);
          const waitingTypes = new Set(
            queues.filter(({ holder }) => holder === null).map(({ jobType }) => jobType),
          );
          return found(queues, unservedConditions(queues, survey.workers([...waitingTypes]), [...streams]));
        }
      }
    };

    const readings: ConditionReading[] = [];
    for (const kind of kinds) {
      const findings = await read(kind).catch((error: unknown) => ({
        conditions: [],
        problem: messageOf(error),
      }));
      readings.push({ kind, ...findings });
    }
    return readings;
  }

  async incidentMessage(incidentKey: string): Promise<IncidentMessage | undefined> {
    const { readModel, maskedVariables } = this.dependencies;
    const shown = await readModel.find('incidents', incidentKey, { ...FULL_ACCESS, maskedVariables });
    return (
      shown && { text: summaryOf(shown.errorMessage), isMasked: shown.errorMessage.includes(HIDDEN_TEXT) }
    );
  }
}
