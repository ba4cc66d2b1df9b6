/** CONDITIONAL_EVALUATION EVALUATE: each conditional start event whose condition is true starts an instance (spec 30 §3.3). */
import { fromJson, type Lookup } from '@grevy/feel';
import { documentEntries, keyToText, NO_KEY, type Key, type ValueOf } from '@grevy/protocol';
import { isConditionMet } from '../../behaviours/events/conditions.js';
import { variablesOf } from '../../behaviours/variables/expressions.js';
import { startProcess } from '../../behaviours/instances/process-starts.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, type Rejection } from '../../kernel/rejection.js';
import { guarded, onProcess } from '../../permissions/guarded.js';

type Evaluation = ValueOf<'CONDITIONAL_EVALUATION'>;

/** The ids of the processes whose conditions are evaluated, by the keys of their definitions. */
type Candidates = ReadonlyMap<Key, string>;

export const evaluateConditional = guarded<'CONDITIONAL_EVALUATION', Candidates>({
  find: (processing, { value }) => candidatesOf(processing, value),
  needs: (candidates) =>
    [...candidates.values()].map((bpmnProcessId) => onProcess('CREATE_PROCESS_INSTANCE', { bpmnProcessId })),
  process(processing, candidates, { value }) {
    const given = new Map(documentEntries(value.variables));
    const { expressionBudget } = processing;
    let undecided = 0;
    const startedProcessInstances = [...candidates.keys()].flatMap((definitionKey, index) => {
      const clusterVariables = variablesOf(processing, definitionKey);
      const lookup: Lookup = (name) => {
        const text = given.get(name);
        return text === undefined ? clusterVariables(name) : fromJson(text);
      };
      return expressionBudget.withShare(candidates.size - index, () => {
        const started = startInstances(processing, definitionKey, value, lookup);
        if (started.length === 0 && expressionBudget.isSpent) undecided += 1;
        return started;
      });
    });
    // Reject the request only if the conditions of every candidate process exceeded the expression budget. One costly model must
    // not make requests fail for other processes.
    if (undecided > 0 && undecided === candidates.size)
      return processing.rejectAndRespond(
        'INVALID_ARGUMENT',
        `Expected to evaluate conditional start events, but their conditions exceed the budget (${expressionBudget.hint})`,
      );
    const evaluated = { ...value, startedProcessInstances };
    const key = processing.newEvent('CONDITIONAL_EVALUATION', 'EVALUATED', evaluated);
    processing.respond('CONDITIONAL_EVALUATION', 'EVALUATED', key, evaluated);
  },
});

/**
 * Selects the process definitions whose conditional start events are evaluated. If the command names no definition, these are all
 * that have such an event and that the sender may start.
 */
function candidatesOf(
  processing: Processing,
  { processDefinitionKey, tenantId }: Evaluation,
): Candidates | Rejection {
  const { state } = processing;
  if (processDefinitionKey !== NO_KEY) {
    const definition = state.activeProcess(processDefinitionKey);
    if (definition?.value.tenantId === tenantId)
      return new Map([[processDefinitionKey, definition.value.bpmnProcessId]]);
    return notFound(
      `Expected to evaluate conditional start events of process definition with key ` +
        `'${keyToText(processDefinitionKey)}', but no such process definition was found`,
    );
  }
  const processIds = processing.permittedProcessIds('CREATE_PROCESS_INSTANCE');
  const subscriptions = state.conditionalSubscriptions
    .ofStartEvents(tenantId)
    .filter(({ value }) => processIds?.includes(value.bpmnProcessId) !== false);
  return new Map(subscriptions.map(({ value }) => [value.processDefinitionKey, value.bpmnProcessId]));
}

function startInstances(
  processing: Processing,
  processDefinitionKey: Key,
  { variables }: Evaluation,
  lookup: Lookup,
): Evaluation['startedProcessInstances'] {
  const inDocumentOrder = processing.state.processModel(processDefinitionKey).startEvents.toReversed();
  return inDocumentOrder
    .filter(
      ({ event }) =>
        event.type === 'CONDITIONAL' &&
        isConditionMet(event.condition.compiled, { lookup, runtime: processing.feelRuntime }),
    )
    .map(({ id }) => {
      const processInstanceKey = processing.newKey();
      startProcess(processing, processDefinitionKey, processInstanceKey, id, variables);
      return { processDefinitionKey, processInstanceKey };
    });
}
