/**
 * Defines how a process instance migration treats each property of a BPMN element (spec 30 §8.6, ADR 135). If a property of the
 * executable model has no rule in this file, the file does not compile.
 */
import type {
  Binding,
  CatchEventDefinition,
  Expression,
  JobDefinition,
  LoopCharacteristics,
  MessageDefinition,
  NativeUserTaskDefinition,
  TaskHeader,
  ThrowEventDefinition,
  UserTaskDefinition,
  UserTaskForm,
} from '@grevy/bpmn';
import type { KeptPropertyName } from '@grevy/protocol';
import { memoize } from '@grevy/protocol';
import type { ExecutableElement } from '../../elements/element.js';

/**
 * One property of a BPMN element, as the model declares it. If the model does not set the property, there is either no
 * declaration or a declaration with an empty `text`.
 */
export interface Declaration {
  readonly property: KeptPropertyName;
  /** Tells apart the headers, the inputs and other properties of which an element has several. */
  readonly name: string;
  readonly text: string;
}

/** The placeholder for a text, or a part of one, that is withheld or unknown. */
export const OMITTED = '…';

/**
 * How a migration treats one property. A function returns the declarations that an instance evaluates once and then keeps. The
 * other rules say why no declaration is kept:
 * - `applied`: the engine reads the property from the model each time that it needs it, or a step of the migration moves it.
 * - `mapped`: the property is a part of the diagram's structure. The migration follows the mapping, or is rejected.
 * - `passed`: the property takes effect in a single step, which is either still to come or already over.
 * - `versioned`: the property selects a version, which the dry run compares with the version in use (`keptModels`).
 * - `structured`: the property is kept too, but its text is not enough to compare it, so input-differences.ts does that.
 */
type Rule<Value> =
  | 'applied'
  | 'mapped'
  | 'passed'
  | 'versioned'
  | 'structured'
  | ((value: NonNullable<Value>) => readonly Declaration[]);

type KeyOf<Union> = Union extends unknown ? keyof Union : never;
type ValueAt<Union, Key> = Union extends unknown ? (Key extends keyof Union ? Union[Key] : never) : never;

/** One rule for each property of each member of a union. */
type Rules<Union> = { readonly [Key in KeyOf<Union>]: Rule<ValueAt<Union, Key>> };

function declaredBy<Union extends object>(rules: Rules<Union>): (part: Union) => readonly Declaration[] {
  // TypeScript cannot follow that each rule gets the value of its own key.
  const entries = Object.entries(rules) as [keyof Union, Rule<unknown>][];
  // All items of a loop ask about the same parts of the model.
  return memoize((part: Union) =>
    entries.flatMap(([key, rule]) => {
      const value: unknown = part[key];
      return typeof rule === 'string' || value === undefined || value === null ? [] : rule(value);
    }),
  );
}

const USER_TASK_RULES: Rules<UserTaskDefinition> = {
  assignee: expression('ASSIGNEE'),
  candidateGroups: expression('CANDIDATE_GROUPS'),
  candidateUsers: expression('CANDIDATE_USERS'),
  dueDate: expression('DUE_DATE'),
  followUpDate: expression('FOLLOW_UP_DATE'),
  form: (form) => one('FORM', formText(form)),
};

const declaredByTask = declaredBy<NativeUserTaskDefinition>({
  ...USER_TASK_RULES,
  priority: expression('TASK_PRIORITY'),
  headers,
  // Only the `creating` listeners of the two versions are compared, because an open task has already run them. The other
  // listeners have yet to run.
  listeners: ({ creating }) => listeners('creating', creating),
});

export const declaredByJob = declaredBy<JobDefinition>({
  type: expression('JOB_TYPE'),
  retries: expression('RETRIES'),
  priority: expression('JOB_PRIORITY'),
  headers,
  userTask: declaredBy<UserTaskDefinition>(USER_TASK_RULES),
  linkedResources: (links) =>
    links.map(({ linkName, resourceId, resourceType, binding }) => ({
      property: 'LINKED_RESOURCE',
      name: linkName,
      text: `${resourceId} (${resourceType}, ${bindingText(binding)})`,
    })),
});

const declaredByMessage = declaredBy<MessageDefinition>({
  name: expression('MESSAGE_NAME'),
  correlationKey: expression('CORRELATION_KEY'),
});

const TIMER_ELEMENTS = { duration: 'timeDuration', date: 'timeDate', cycle: 'timeCycle' } as const;

type EventDefinition = CatchEventDefinition | ThrowEventDefinition;

const declaredByEventParts = declaredBy<EventDefinition>({
  type: 'mapped',
  message: declaredByMessage,
  timer: ({ kind, expression }) => one('TIMER', `${TIMER_ELEMENTS[kind]} ${textOf(expression)}`),
  // A plain string is the name of a link, which belongs to the diagram's structure. Other names are signal names.
  name: (name) => (typeof name === 'string' ? [] : one('SIGNAL_NAME', textOf(name))),
  condition: expression('CONDITION'),
  // `variableEvents` needs no declaration of its own, because `declaredByEvent` makes it a part of the condition's declaration.
  variableEvents: () => [],
  errorCode: 'applied',
  escalationCode: 'applied',
  job: declaredByJob,
  publication: 'passed',
  activityId: 'passed',
});

function declaredByEvent(event: ValueAt<ExecutableElement, 'event'>): readonly Declaration[] {
  if (event.type !== 'CONDITIONAL') return declaredByEventParts(event);
  return one('CONDITION', conditionText(textOf(event.condition), event.variableEvents));
}

const declaredByLoop = declaredBy<LoopCharacteristics>({
  isSequential: 'mapped',
  inputCollection: expression('INPUT_COLLECTION'),
  // The input element is a local variable of each inner instance. The rule for `flowScope` therefore declares it, on the inner
  // activity instead of the loop.
  inputElement: 'applied',
  readsInputOnce: 'applied',
  protectsOutput: 'applied',
  output: 'applied',
  completionCondition: 'applied',
});

export const declaredByElement = declaredBy<ExecutableElement>({
  inputMappings: 'structured',
  outputMappings: ({ targets }) =>
    targets.flatMap(({ name, source }) => one('OUTPUT', `=${source.trim()}`, name)),
  listeners: ({ start }) => listeners('start', start),
  implementation: (implementation) => one('IMPLEMENTATION', implementation),
  job: declaredByJob,
  task: declaredByTask,
  event: declaredByEvent,
  message: declaredByMessage,
  correlatesInActivityScope: (does) => (does ? one('CORRELATION_KEY', 'the activity', 'scope') : []),
  script: ({ expression, resultVariable }) => one('RESULT', textOf(expression), resultVariable),
  calledDecision: ({ decisionId, binding, resultVariable }) =>
    one('RESULT', `${textOf(decisionId)} (${bindingText(binding)})`, resultVariable),
  processId: expression('CALLED_PROCESS'),
  businessId: expression('BUSINESS_ID'),
  propagateAllParentVariables: (does) => one('PARENT_VARIABLES', String(does)),
  loop: declaredByLoop,
  flowScope: (scope) => ('loop' in scope ? one('INPUT_ELEMENT', scope.loop.inputElement ?? '') : []),
  activeElementsCollection: expression('ACTIVE_ELEMENTS'),

  binding: 'versioned',
  publication: 'passed',
  startFormId: 'passed',

  // This is the process's default priority for its jobs. It is not compared here, because job-plan.ts compares the resulting job
  // priorities of the two versions.
  jobPriority: 'applied',
  cancelRemainingInstances: 'applied',
  completionCondition: 'applied',
  defaultFlow: 'applied',
  elementDescriptions: 'applied',
  embeddedForms: 'applied',
  inboundProperties: 'applied',
  interrupting: 'applied',
  output: 'applied',
  propagateAllChildVariables: 'applied',
  readsCompleters: 'applied',
  versionTag: 'applied',

  id: 'mapped',
  activatableElements: 'mapped',
  attachedTo: 'mapped',
  boundaryEvents: 'mapped',
  callActivityIndex: 'mapped',
  catchEvents: 'mapped',
  compensations: 'mapped',
  elementIndex: 'mapped',
  elements: 'mapped',
  elementsById: 'mapped',
  elementType: 'mapped',
  eventSubProcesses: 'mapped',
  eventType: 'mapped',
  hasInclusiveJoin: 'mapped',
  incoming: 'mapped',
  innerActivity: 'mapped',
  innerInstance: 'mapped',
  isBehindEventBasedGateway: 'mapped',
  join: 'mapped',
  noneStartEvent: 'mapped',
  outgoing: 'mapped',
  startEvent: 'mapped',
  startEvents: 'mapped',
});

export function one(property: KeptPropertyName, text: string, name = ''): readonly Declaration[] {
  return [{ property, name, text }];
}

export function textOf(expression: Expression | undefined): string {
  return expression?.kind === 'feel' ? `=${expression.text}` : (expression?.text ?? '');
}

export function conditionText(condition: string, variableEvents: readonly string[]): string {
  const [only, second] = new Set(variableEvents);
  return only === undefined || second !== undefined ? condition : `${condition} (on ${only})`;
}

/** Returns the declaration of an element's listeners for one event. It contains only their job types. */
export function listeners(event: string, list: readonly JobDefinition[]): readonly Declaration[] {
  return one('LISTENERS', list.map(({ type }) => textOf(type)).join(', '), event);
}

function expression(property: KeptPropertyName): (value: Expression) => readonly Declaration[] {
  return (value) => one(property, textOf(value));
}

function headers(list: readonly TaskHeader[]): readonly Declaration[] {
  return list.map(({ key, value }) => ({ property: 'HEADER', name: key, text: value }));
}

function formText(form: UserTaskForm): string {
  if (form.kind === 'formKey') return form.formKey;
  return textOf(form.kind === 'formId' ? form.formId : form.reference);
}

function bindingText(binding: Binding | { readonly versionTag: Expression }): string {
  if (!('versionTag' in binding)) return binding.type;
  return `version tag ${typeof binding.versionTag === 'string' ? binding.versionTag : textOf(binding.versionTag)}`;
}
