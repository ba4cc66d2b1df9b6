// Each way in which a termination comes to wait for the `canceling` listener of the user task `review`.

export interface CancelingWait {
  readonly name: string;
  /** The processes, given the attributes of `review`. The first is `id`, and has the unconnected task `spare`. */
  models(id: string, listeners: string): readonly string[];
  /** The steps that begin the termination. */
  readonly steps: readonly string[];
  /** The jobs that there are once the listener is done. */
  readonly jobsAfterwards: readonly string[];
}

const process = (id: string, body: string) => `process ${id}
  start: startEvent
  spare: serviceTask type=spare
  next: serviceTask type=next
  ${body}`;
const review = (listeners: string) => `review: userTask native=true ${listeners}`;
const beside = (listeners: string, end: string) => `box: subProcess {
    inner: startEvent
    ${review(listeners)}
    work: serviceTask type=work
    stop: endEvent ${end}
    b1: inner -> review
    b2: inner -> work
    b3: work -> stop
  }
  f1: start -> box`;
const boundary = (activity: string, definition = 'signal=stop') => `
  stopped: boundaryEvent attachedTo=${activity} ${definition}
  f2: stopped -> next`;

export const CANCELING_WAITS: readonly CancelingWait[] = [
  {
    name: 'a cancellation',
    models: (id, listeners) => [process(id, beside(listeners, ''))],
    steps: ['cancel p'],
    jobsAfterwards: [],
  },
  {
    name: 'a boundary event of the task',
    models: (id, listeners) => [
      process(id, `${review(listeners)}\nf1: start -> review${boundary('review')}`),
    ],
    steps: ['signal stop'],
    jobsAfterwards: ['next'],
  },
  {
    name: 'an error',
    models: (id, listeners) => [process(id, beside(listeners, 'error=E') + boundary('box', 'error=E'))],
    steps: ['complete work'],
    jobsAfterwards: ['next'],
  },
  {
    name: 'a terminate end event',
    models: (id, listeners) => [process(id, `${beside(listeners, 'terminate=true')}\nf2: box -> next`)],
    steps: ['complete work'],
    jobsAfterwards: ['next'],
  },
  {
    name: 'a conditional event sub-process',
    models: (id, listeners) => [
      process(
        id,
        `${review(listeners)}
        f1: start -> review
        handler: subProcess triggeredByEvent=true {
          stopped: startEvent condition="=stop = true"
          handle: serviceTask type=handle
          h1: stopped -> handle
        }`,
      ),
    ],
    steps: ['set p {"stop":true}'],
    jobsAfterwards: ['handle'],
  },
  {
    name: 'a completion condition',
    models: (id, listeners) => [
      process(
        id,
        `${review(listeners)} loop.inputCollection="=[1,2]" loop.completionCondition="=true"
        f1: start -> review
        f2: review -> next`,
      ),
    ],
    steps: ['task COMPLETE review'],
    jobsAfterwards: ['next'],
  },
  {
    name: 'a boundary event of a call activity',
    models: (id, listeners) => [
      process(id, `call: callActivity calls=${id}-child\nf1: start -> call${boundary('call')}`),
      `process ${id}-child\nbegin: startEvent\n${review(listeners)}\nc1: begin -> review`,
    ],
    steps: ['signal stop'],
    jobsAfterwards: ['next'],
  },
];
