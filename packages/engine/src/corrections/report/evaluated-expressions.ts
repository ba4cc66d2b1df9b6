/**
 * Lists the FEEL expressions of an element other than its input mappings, grouped by when the element evaluates them (spec 13
 * §9.7).
 */
import type { CatchEvent, Expression, JobDefinition, UserTaskDefinition } from '@grevy/bpmn';
import type { ExecutableElement } from '../../elements/element.js';

/** Expressions, each with the name that the report uses for its property. */
type Expressions = readonly (readonly [name: string, expression: Expression])[];

function named(expressions: Readonly<Record<string, Expression | undefined>>): Expressions {
  return Object.entries(expressions).flatMap(([name, each]) => (each?.kind === 'feel' ? [[name, each]] : []));
}

/** Returns the expressions that an instance evaluates on activation, and whose results it keeps while it runs. */
export function propertiesOf(element: ExecutableElement): Expressions {
  const job = jobOf(element);
  const task: (UserTaskDefinition & { readonly priority?: Expression | undefined }) | undefined =
    'task' in element ? element.task : job?.userTask;
  const { form } = task ?? {};
  return named({
    'job type': job?.type,
    priority: task?.priority ?? job?.priority,
    assignee: task?.assignee,
    'candidate groups': task?.candidateGroups,
    'candidate users': task?.candidateUsers,
    'due date': task?.dueDate,
    'follow-up date': task?.followUpDate,
    form:
      form?.kind === 'formId' ? form.formId : form?.kind === 'externalReference' ? form.reference : undefined,
    'called process': 'processId' in element ? element.processId : undefined,
    'business ID': 'businessId' in element ? element.businessId : undefined,
    'active elements': 'activeElementsCollection' in element ? element.activeElementsCollection : undefined,
  });
}

export function subscriptionOf(catchEvent: CatchEvent): Expressions {
  const event = 'event' in catchEvent ? catchEvent.event : ({ ...catchEvent, type: 'MESSAGE' } as const);
  return named({
    'message name': event.type === 'MESSAGE' ? event.message.name : undefined,
    'correlation key': event.type === 'MESSAGE' ? event.message.correlationKey : undefined,
    'signal name': event.type === 'SIGNAL' ? event.name : undefined,
    timer: event.type === 'TIMER' ? event.timer.expression : undefined,
  });
}

/** Returns all expressions whose failure raises an incident at the element. */
export function expressionsOf(element: ExecutableElement): readonly Expression[] {
  const event = 'event' in element ? element.event : undefined;
  const publication = event !== undefined && 'publication' in event ? event.publication : undefined;
  const message = 'publication' in element ? element.publication : publication;
  const scope = 'flowScope' in element ? element.flowScope : undefined;
  return [
    ...[propertiesOf(element), ...('catchEvents' in element ? element.catchEvents.map(subscriptionOf) : [])]
      .flat()
      .map(([, expression]) => expression),
    ...('outgoing' in element ? element.outgoing.map(({ condition }) => condition) : []),
    jobOf(element)?.retries,
    'script' in element ? element.script.expression : undefined,
    'calledDecision' in element ? element.calledDecision.decisionId : undefined,
    'loop' in element ? element.loop.inputCollection : undefined,
    ...(scope !== undefined && 'loop' in scope
      ? [scope.loop.completionCondition, scope.loop.output?.element]
      : []),
    ...[message?.name, message?.correlationKey, message?.messageId, message?.timeToLive],
    event?.type === 'SIGNAL' ? event.name : undefined,
    event?.type === 'ERROR' && typeof event.errorCode !== 'string' ? event.errorCode : undefined,
    event?.type === 'ESCALATION' && typeof event.escalationCode !== 'string'
      ? event.escalationCode
      : undefined,
  ].flatMap((expression) => expression ?? []);
}

export function jobOf(element: ExecutableElement): JobDefinition | undefined {
  if ('job' in element) return element.job;
  return 'event' in element && 'job' in element.event ? element.event.job : undefined;
}
