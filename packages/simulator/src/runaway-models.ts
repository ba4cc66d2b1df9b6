/**
 * One model for each way in which a process can loop without waiting. Each is started as the process `runaway`, with the
 * variables `n: 0` and `parts: [1, 2]`.
 */

const startedBy = (catching: string, throwing: string, successors: number): string => `process runaway
  start: startEvent
  again: startEvent ${catching}
  next: intermediateThrowEvent ${throwing}
  f0: start -> next
  ${Array.from({ length: successors }, (_, index) => `f${index + 1}: again -> next`).join('\n')}`;

const loopThrough = (element: string, flowsBack = ''): string => `process runaway
  start: startEvent
  add: scriptTask script="=n + 1" result=n
  step: ${element}
  enough: exclusiveGateway default=back
  end: endEvent
  f1: start -> add
  f2: add -> step
  f3: step -> enough
  f4: enough -> end if "=limit != null and n >= limit"
  back: enough -> add
  ${flowsBack}`;

const PUBLISHES = 'messageThrow=again publishes="=uuid()"';

export const RUNAWAY_MODELS = {
  'a loop': loopThrough('task'),
  'a loop that multiplies its tokens': loopThrough('task', 'twice: step -> enough'),
  'a loop around a multi-instance activity': loopThrough('task loop.inputCollection="=parts"'),
  'a loop through a timer that is due': loopThrough(
    'intermediateCatchEvent timeDuration=PT0S',
    'twice: step -> enough',
  ),
  'a loop that writes a large variable': loopThrough('scriptTask script="=[n, text]" result=copy'),
  'a recursion': `process runaway
    start: startEvent
    add: scriptTask script="=n + 1" result=n
    each: callActivity calls=runaway loop.inputCollection="=parts"
    f1: start -> add
    f2: add -> each`,
  'a boundary event that triggers itself': `process runaway
    start: startEvent
    wait: serviceTask type=wait
    changed: boundaryEvent attachedTo=wait cancelActivity=false condition="=n >= 0" out.n="=n + 1"
    f1: start -> wait`,
  'starts by signals': startedBy('signal=again', 'signal=again', 1),
  'starts by signals that multiply': startedBy('signal=again', 'signal=again', 2),
  'starts by messages': startedBy('onMessage=again', PUBLISHES, 1),
  'starts by messages that multiply': startedBy('onMessage=again', PUBLISHES, 2),
} as const;
