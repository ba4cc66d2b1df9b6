/** The REST operation that skips a row of a multi-instance loop (spec 11 §11.8.7). */
import { rowSkipRequest, rowSkipResult } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { skipRow } from '@grevy/gateway/commands/skip-row';
import { optionalJsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { ok } from '../../response.js';

export const ROW_SKIP_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/element-instances/{elementInstanceKey}/row-skip',
    summary: 'Skip a failed, running or future row of a multi-instance loop',
    writes: true,
    permission: skipRow.permission,
    body: optionalJsonBody(rowSkipRequest),
    response: ok(rowSkipResult),
    handle: ({ path, body }, call) =>
      call.send(skipRow, { ...body, elementInstanceKey: givenKey(path.elementInstanceKey) }),
  }),
];
