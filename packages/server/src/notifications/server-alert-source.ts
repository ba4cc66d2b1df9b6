/** Gives the exporters of alerts the problems of the whole cluster, in the form in which alerts store them. */
import { summaryOf } from '@grevy/api/error-messages';
import type { AlertSource, Condition, ConditionReading, ErrorMessage } from '@grevy/notifications';
import { FULL_ACCESS, type ProblemKind } from '@grevy/protocol';
import { HIDDEN_TEXT } from '@grevy/read-model';
import { checkProblems, type ProblemSources } from '../problems/check-problems.js';
import type { Finding } from '../problems/problem-check.js';

export class ServerAlertSource implements AlertSource {
  constructor(
    private readonly sources: ProblemSources,
    private readonly maskedVariables: readonly string[],
  ) {}

  async conditions(kinds: readonly ProblemKind[]): Promise<readonly ConditionReading[]> {
    return (await checkProblems(this.sources, kinds)).map(({ kind, findings, unchecked }) => ({
      kind,
      conditions: findings.map(conditionOf),
      unchecked,
    }));
  }

  async errorMessage({ incident, jobKey }: Condition): Promise<ErrorMessage | undefined> {
    const key = incident?.key ?? jobKey;
    if (key === undefined) return undefined;
    const access = { ...FULL_ACCESS, maskedVariables: this.maskedVariables };
    const message = (await this.sources.readModel.find(incident ? 'incidents' : 'jobs', key, access))
      ?.errorMessage;
    return typeof message === 'string'
      ? { text: summaryOf(message), isMasked: message.includes(HIDDEN_TEXT) }
      : undefined;
  }
}

function conditionOf(finding: Finding): Condition {
  const { key, tenantId, count, search, incidentKey, jobKey, causeId = null } = finding;
  const { elementId, elementName = null, errorType, jobType, missingPermission = null, deadline } = finding;
  return {
    key,
    tenantId,
    subject: {
      processDefinitionId: finding.processDefinitionId,
      processName: finding.processDefinitionName,
      ...(elementId !== undefined && { elementId, elementName }),
      ...(errorType !== undefined && { errorType }),
      ...(jobType !== undefined && { jobType, missingPermission }),
      ...(deadline !== undefined && { deadline }),
    },
    count,
    oldestMs: Date.parse(finding.sinceDate),
    search,
    ...(incidentKey !== undefined && { incident: { key: incidentKey, causeId } }),
    ...(jobKey !== undefined && { jobKey }),
    ...(finding.doubt !== undefined && { isUncertain: true }),
  };
}
