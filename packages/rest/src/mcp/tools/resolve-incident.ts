/** The tool `resolveIncident`, which first corrects variables, and gives a job without retries a new one (spec 33 §4). */
import { jsonString, type JsonText } from '@grevy/protocol';
import { problemOf } from '../../problem.js';
import { callOperation, operationAt } from '../call-operation.js';
import type { RunTool } from '../tool.js';

const CORRECT = operationAt('POST', '/grevy/incidents/{incidentKey}/correction');
const UPDATE_JOB = operationAt('PATCH', '/jobs/{jobKey}');
const ONE_RETRY = '{"retries":1}' as JsonText;

/**
 * The engine's rejection names the job. The read model could be behind, and would have retries overwritten that somebody
 * has just set.
 */
const JOB_WITHOUT_RETRIES = /job with key '(\d+)' has no retries left/;

export const resolveIncident: RunTool = async (resolution, all, call) => {
  const given = new Map(all);
  if (given.delete('variables')) await callOperation(CORRECT, all, call);
  try {
    return await callOperation(resolution, given, call);
  } catch (error) {
    const jobKey = JOB_WITHOUT_RETRIES.exec(problemOf(error).message)?.[1];
    if (jobKey === undefined) throw error;
    const update = new Map([
      ['jobKey', jsonString(jobKey)],
      ['changeset', ONE_RETRY],
    ]);
    await callOperation(UPDATE_JOB, update, call);
    return callOperation(resolution, given, call);
  }
};
