/** The REST operation that waits until a process instance reaches its next step (ADR 316). */
import { nextStep, nextStepRequest } from '@grevy/api';
import { perResource } from '@grevy/protocol';
import { optionalJsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { READS_INSTANCES, READS_USER_TASKS } from '../../permissions.js';
import { EncodedText, ok } from '../../response.js';

export const NEXT_STEP_OPERATION = operation({
  method: 'POST',
  path: '/grevy/process-instances/{processInstanceKey}/next-step',
  summary:
    'Wait until an instance has an open user task or an incident, has reached an element, or has ended',
  writes: false,
  permission: perResource(...READS_INSTANCES.perResource, ...READS_USER_TASKS.perResource),
  body: optionalJsonBody(nextStepRequest),
  response: ok(nextStep),
  handle: async ({ path, body }, call) => {
    const json = await call.services.gateway.stepWaits.serve({ ...body, ...path }, call, (leave) =>
      call.onGone(leave),
    );
    return new EncodedText('application/json', json);
  },
});
