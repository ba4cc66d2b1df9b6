/** Send task with `zeebe:publishMessage`: publishes its message and goes on. With a task definition it is a job task. */
import type { MessagePublication, PublishMessageTask } from '@grevy/bpmn';
import {
  afterPublication,
  evaluateMessage,
  publishMessage,
  type Message,
} from '../behaviours/messages/message-publication.js';
import type { ElementProcessor } from './element.js';

export const sendTask: ElementProcessor<
  PublishMessageTask & { readonly publication: MessagePublication },
  Message
> = {
  evaluate: (context) => evaluateMessage(context, context.element.publication),
  beforeActivated: publishMessage,
  afterActivated: afterPublication,
};
