/** Throwing a message: a job worker sends it (spec 11 §11.15), or the engine publishes it (ADR 106). */
import type { JobDefinition, MessagePublication } from '@grevy/bpmn';
import { createJob, evaluateJob, type EvaluatedJob } from '../../behaviours/jobs/job-creation.js';
import {
  afterPublication,
  evaluateMessage,
  publishMessage,
  type Message,
} from '../../behaviours/messages/message-publication.js';
import type { ElementProcessor } from '../element.js';
import type { ThrowEvent } from './throw-event.js';

export const throwMessage: ElementProcessor<ThrowEvent<{ readonly job: JobDefinition }>, EvaluatedJob> = {
  evaluate: (context) => evaluateJob(context, context.element.event.job),
  beforeActivated: createJob,
  afterActivated: () => 'wait',
};

export const throwPublishedMessage: ElementProcessor<
  ThrowEvent<{ readonly publication: MessagePublication }>,
  Message
> = {
  evaluate: (context) => evaluateMessage(context, context.element.event.publication),
  beforeActivated: publishMessage,
  afterActivated: afterPublication,
};
