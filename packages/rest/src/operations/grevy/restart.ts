/** The REST operations that restart an ended process instance (ADR 320). */
import { restartLinks, restartPreview, type RestartRefusal, restartRequest, restartResult } from '@grevy/api';
import { restartProcessInstance } from '@grevy/gateway/commands/restart-process-instance';
import { optionalJsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { READS_INSTANCES } from '../../permissions.js';
import { conflict } from '../../problem.js';
import { linksOf } from '../../process-instances/restart-links.js';
import { restart } from '../../process-instances/restart.js';
import { ok } from '../../response.js';

const { permission } = restartProcessInstance;

export const RESTART_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/restart-dry-run',
    summary:
      'Where a restart of an ended instance would continue, what would differ, and why it would be refused',
    writes: false,
    permission,
    body: optionalJsonBody(restartRequest),
    response: ok(restartPreview),
    handle: async ({ path, body }, call) => {
      const { isRepeated: _, ...preview } = await restart(path.processInstanceKey, body, true, call);
      return preview;
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/restart',
    summary:
      'Start an ended instance again, where it was canceled or from the beginning; a repetition starts nothing',
    writes: true,
    permission,
    body: optionalJsonBody(restartRequest),
    response: ok(restartResult),
    handle: async ({ path: { processInstanceKey: key }, body }, call) => {
      const { refusals, restartedAs, ...result } = await restart(key, body, false, call);
      if (refusals.length === 0 && restartedAs !== null)
        return { ...result, processInstanceKey: restartedAs };
      const reasons = refusals.map(({ message }) => message).join(' ');
      const rerun = refusals.flatMap(({ kind, elementId }) =>
        kind === 'PARTLY_DONE' ? (elementId ?? []) : [],
      );
      const has = (kind: RestartRefusal['kind']) => refusals.some((each) => each.kind === kind);
      const options = [
        ...(rerun.length > 0 ? [`"rerunElementIds": ${JSON.stringify(rerun)}`] : []),
        ...(has('COMPENSATION_LOST') ? ['"acceptLostCompensation": true'] : []),
        ...(has('NOT_CANCELED') ? ['"from": "BEGINNING"'] : []),
      ];
      const advice = options.length === 0 ? '' : ` Accept that with ${options.join(' and ')}.`;
      throw conflict(`Process instance ${key} cannot be restarted. ${reasons}${advice}`);
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/process-instances/{processInstanceKey}/restart',
    summary: 'The instance from which this one was restarted, and the one as which it was restarted',
    permission: READS_INSTANCES,
    response: ok(restartLinks),
    handle: ({ path }, call) => linksOf(path.processInstanceKey, call),
  }),
];
