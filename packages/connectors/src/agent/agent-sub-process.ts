/** The AI agent as the job worker of an ad-hoc sub-process, whose elements are its tools (spec 34 §6.3). */
import type { JsonValue } from '@grevy/client';
import { Completion, type ConnectorContext, defineConnector } from '../connector.js';
import { ConnectorInputError } from '../errors.js';
import { type DeployedElement, extensionOf } from '../gateway/deployed-model.js';
import { input } from '../input.js';
import { readAgentData } from './agent-inputs.js';
import { answerFields, defaultOutput } from './agent-response.js';
import { missingResults, nextStep, withResults } from './agent-step.js';
import { loadMemory, type Memory, newMemory, saveMemory } from './memory.js';
import { PROVIDER_CREDENTIALS, readProvider, readProviderWithBackend } from './providers/providers.js';
import { readToolResults } from './tool-results.js';
import { toolboxOf } from './toolbox.js';

export const AGENT_SUB_PROCESS = defineConnector({
  type: 'io.camunda.agenticai:aiagent-job-worker:1',
  inputs: {
    provider: readProvider,
    data: readAgentData,
    agentContext: input.json,
    toolCallResults: input.json,
  },
  unmappedInputs: ['agentContext', 'toolCallResults'],
  credentials: PROVIDER_CREDENTIALS,
  async execute({ provider, data, agentContext, toolCallResults }, context) {
    const agent = { provider, data, context };
    const toolbox = toolboxOf(context.element.model, context.element.id);
    checkOutputCollection(context.element);
    const memory = await memoryOf(agentContext, context);
    const results = readToolResults(toolCallResults, 'toolCallResults');
    const hasRunningTools = missingResults(memory, results).length > 0;
    const isInterrupted =
      data.events.behavior === 'INTERRUPT_TOOL_CALLS' &&
      results.events.length > 0 &&
      memory.discovering.length === 0;
    // While tools are still running, do not call the language model yet. The results so far stay in their variable, and the next
    // tool that ends creates a new job.
    if (hasRunningTools && !isInterrupted) return new Completion({ adHoc: {} });

    const step = await nextStep(memory, results, toolbox, agent);
    const answer = answerFields(step, agent);
    const saved = await saveMemory(step.memory, data.memory.storage, context);
    // `toolCallResults` also collects the results of events in the sub-process. It is cleared only after the language model has
    // been called, so that no result is lost before the model has seen it.
    const variables = { agentContext: saved, ...(step.answered && { toolCallResults: [] }) };
    const cancellation = { isCancelRemainingInstances: hasRunningTools };
    if (step.calls.length > 0) {
      const activateElements = step.calls.map((toolCall) => ({
        elementId: toolCall._meta.name,
        // Each tool gets a local `toolCallResult`, so that concurrent tools do not overwrite each other's result.
        variables: { toolCall, toolCallResult: null },
      }));
      return new Completion({ variables, adHoc: { activateElements, ...cancellation } });
    }
    const response = { ...(data.response.includeAgentContext && { context: saved }), ...answer };
    return new Completion({
      response,
      variables: { ...variables, ...defaultOutput(response, agent) },
      adHoc: { isCompletionConditionFulfilled: true, ...cancellation },
    });
  },
});

export const AGENT_SUB_PROCESS_WITH_BACKEND = defineConnector({
  ...AGENT_SUB_PROCESS,
  type: 'io.camunda.agenticai:aiagent:subprocess:2',
  inputs: { ...AGENT_SUB_PROCESS.inputs, provider: readProviderWithBackend },
});

/**
 * Loads the AI agent's conversation. A conversation that another element instance has saved is continued only if an input mapping
 * sets `agentContext`. Its unanswered tool calls then count as cancelled. Without that mapping, the agent starts a new
 * conversation.
 */
async function memoryOf(value: JsonValue, { element, job, documents }: ConnectorContext): Promise<Memory> {
  const memory = await loadMemory(value, 'agentContext', documents);
  if (memory.savedBy?.elementInstanceKey === job.elementInstanceKey) return memory;
  const isMapped = element.inputs.some(({ target }) => target.trim() === 'agentContext');
  return isMapped ? withResults(memory, { contents: new Map(), events: [] }) : newMemory();
}

/**
 * Checks that the sub-process collects its tools' results in `toolCallResults`. Otherwise, no result would arrive, and the agent
 * would wait without an incident.
 */
function checkOutputCollection({ id, xml }: DeployedElement): void {
  if (extensionOf(xml, 'adHoc')?.attribute('outputCollection')?.trim() === 'toolCallResults') return;
  throw new ConnectorInputError(
    `Expected the ad-hoc sub-process '${id}' to have the output collection toolCallResults and the output element ` +
      '={id: toolCall._meta.id, name: toolCall._meta.name, content: toolCallResult}.',
  );
}
