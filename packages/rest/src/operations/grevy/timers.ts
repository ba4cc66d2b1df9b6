/** Firing and rescheduling a waiting timer, by its key or by its instance and element (ADR 221). */
import { changedTimer, date, object, optional, text, type ChangedTimer } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { fireTimer, rescheduleTimer, type TimerRecord } from '@grevy/gateway/commands/change-timer';
import { keyToText, NO_KEY } from '@grevy/protocol';
import { jsonBody, optionalJsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { ok } from '../../response.js';

/** The ID of the timer event, or of the element that waits for it. It may be omitted if the instance has only one timer. */
const elementId = optional(text, '');

export const TIMER_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/timers/{timerKey}/firing',
    summary: 'Trigger a timer now; the later occurrences of a cycle keep their times',
    writes: true,
    permission: fireTimer.permission,
    response: ok(changedTimer),
    handle: async ({ path }, call) =>
      resultOf(await call.send(fireTimer, { timerKey: givenKey(path.timerKey) })),
  }),
  operation({
    method: 'POST',
    path: '/grevy/timers/{timerKey}/rescheduling',
    summary: 'Give a timer another due date, and with it a new key',
    writes: true,
    permission: rescheduleTimer.permission,
    body: jsonBody(object({ dueDate: date })),
    response: ok(changedTimer),
    handle: async ({ path, body }, call) => {
      const timerKey = givenKey(path.timerKey);
      return resultOf(await call.send(rescheduleTimer, { timerKey, dueDateMs: Date.parse(body.dueDate) }));
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/timers/firing',
    summary: 'Trigger the timer of an element now; 409 if several match',
    writes: true,
    permission: fireTimer.permission,
    body: optionalJsonBody(object({ elementId })),
    response: ok(changedTimer),
    handle: async ({ path, body }, call) => {
      const processInstanceKey = givenKey(path.processInstanceKey);
      return resultOf(await call.send(fireTimer, { processInstanceKey, elementId: body.elementId }));
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/timers/rescheduling',
    summary: 'Give the timer of an element another due date; 409 if several match',
    writes: true,
    permission: rescheduleTimer.permission,
    body: jsonBody(object({ elementId, dueDate: date })),
    response: ok(changedTimer),
    handle: async ({ path, body }, call) => {
      const timer = { processInstanceKey: givenKey(path.processInstanceKey), elementId: body.elementId };
      return resultOf(await call.send(rescheduleTimer, { ...timer, dueDateMs: Date.parse(body.dueDate) }));
    },
  }),
];

function resultOf({ key, value }: TimerRecord): ChangedTimer {
  return {
    timerKey: keyToText(key),
    elementId: value.targetElementId,
    processInstanceKey: value.processInstanceKey === NO_KEY ? null : keyToText(value.processInstanceKey),
    dueDate: new Date(value.dueDate).toISOString(),
  };
}
