/** Gives the exporters of alerts the problems of the whole cluster, in the form in which alerts store them. */
import { createHash } from 'node:crypto';
import { summaryOf } from '@grevy/api/error-messages';
import type { AlertSource, Condition, ConditionReading, ErrorMessage } from '@grevy/notifications';
import { FULL_ACCESS, type ProblemKind } from '@grevy/protocol';
import { HIDDEN_TEXT } from '@grevy/read-model';
import { withoutResponse } from '@grevy/runtime/response-status';
import { MAX_STORED_ALERT_MESSAGE_LENGTH } from '../limits.js';
import { checkProblems } from '../problems/check-problems.js';
import type { Finding, ProblemSources } from '../problems/problem-check.js';
import { TaskAudience } from '../problems/task-audience.js';

export class ServerAlertSource implements AlertSource {
  constructor(
    private readonly sources: ProblemSources,
    private readonly maskedVariables: () => readonly string[],
  ) {}

  async conditions(kinds: readonly ProblemKind[]): Promise<readonly ConditionReading[]> {
    return (await checkProblems(this.sources, kinds)).map(({ kind, findings, unchecked }) => ({
      kind,
      conditions: findings.map(conditionOf),
      unchecked,
    }));
  }

  async errorMessage({ incident, jobKey, userTaskKey }: Condition): Promise<ErrorMessage | undefined> {
    const access = { ...FULL_ACCESS, maskedVariables: this.maskedVariables() };
    if (userTaskKey !== undefined) {
      const task = await this.sources.readModel.find('user-tasks', userTaskKey, access);
      const text = task && (await TaskAudience.of(this.sources.gateway)).explain(task, access);
      return text === undefined ? undefined : { text, isMasked: false };
    }
    const key = incident?.key ?? jobKey;
    if (key === undefined) return undefined;
    const message = (await this.sources.readModel.find(incident ? 'incidents' : 'jobs', key, access))
      ?.errorMessage;
    return typeof message === 'string'
      ? { text: summaryOf(withoutResponse(message)), isMasked: message.includes(HIDDEN_TEXT) }
      : undefined;
  }
}

function conditionOf(finding: Finding): Condition {
  const { key, tenantId, count, search, incidentKey, jobKey, causeId = null } = finding;
  const { elementId, elementName = null, errorType, jobType, missingPermission = null, deadline } = finding;
  const { userTaskKey, reason, errorMessage } = finding;
  return {
    key: createHash('sha256').update(key).digest('base64').slice(0, 22),
    tenantId,
    subject: {
      processDefinitionId: finding.processDefinitionId,
      processName: finding.processDefinitionName,
      ...(elementId !== undefined && { elementId, elementName }),
      ...(errorType !== undefined && { errorType }),
      ...(jobType !== undefined && { jobType, missingPermission }),
      ...(deadline !== undefined && { deadline }),
      ...(reason !== undefined && { reason }),
    },
    count,
    oldestMs: Date.parse(finding.sinceDate),
    search,
    ...(incidentKey !== undefined && { incident: { key: incidentKey, causeId } }),
    ...(jobKey !== undefined && { jobKey }),
    ...(userTaskKey !== undefined && { userTaskKey }),
    ...(errorMessage !== undefined && { message: errorMessage.slice(0, MAX_STORED_ALERT_MESSAGE_LENGTH) }),
    ...(finding.mayBeTransient === true && { mayBeTransient: true }),
    ...(finding.doubt !== undefined && { isUncertain: true }),
  };
}
