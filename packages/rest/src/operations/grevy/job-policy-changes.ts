/**
 * The operations that set, pause, resume and delete a job policy (spec 38 §1). The request body identifies the policy, not the
 * URL, because that takes four values: tenant, job type, process and element.
 */
import {
  jobPolicy,
  jobPolicyDeletionRequest,
  jobPolicyRequest,
  jobPolicyResult,
  jobPolicyScope,
} from '@grevy/api';
import { changeJobPolicy, type ChangeJobPolicy } from '@grevy/gateway/commands/change-job-policy';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { ok } from '../../response.js';

export const JOB_POLICY_CHANGE_OPERATIONS = [
  operation({
    method: 'PUT',
    path: '/grevy/job-policies',
    summary: 'Create or replace a job policy; without `paused`, a pause stays',
    permission: changeJobPolicy.permission,
    body: jsonBody(jobPolicyRequest),
    response: ok(jobPolicy),
    handle: async ({ body }, call) =>
      jobPolicyResult(await call.send(changeJobPolicy, { ...body, intent: 'SET' })),
  }),
  changeOfScope('pause', 'PAUSE', 'Pause jobs; the other fields of their policy stay'),
  changeOfScope('resumption', 'RESUME', 'End a pause; a policy without other fields is deleted'),
  changeOfScope('deletion', 'DELETE', 'Delete a job policy, with its pause'),
];

function changeOfScope(
  action: 'pause' | 'resumption' | 'deletion',
  intent: ChangeJobPolicy['intent'],
  summary: string,
) {
  return operation({
    method: 'POST',
    path: `/grevy/job-policies/${action}`,
    summary,
    writes: true,
    permission: changeJobPolicy.permission,
    body: jsonBody(intent === 'DELETE' ? jobPolicyDeletionRequest : jobPolicyScope),
    response: ok(jobPolicy),
    handle: async ({ body }, call) => jobPolicyResult(await call.send(changeJobPolicy, { ...body, intent })),
  });
}
