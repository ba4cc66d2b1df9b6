/**
 * The AI agent as a service task. The BPMN process implements the loop: it runs the `toolCalls`, and returns to the task with
 * their results (spec 34 §6.4).
 */
import { Completion, defineConnector } from '../connector.js';
import { ConnectorInputError } from '../errors.js';
import { readAgentData } from './agent-inputs.js';
import { answerFields, defaultOutput } from './agent-response.js';
import { missingResults, nextStep } from './agent-step.js';
import { loadMemory, saveMemory } from './memory.js';
import { PROVIDER_CREDENTIALS, readProvider, readProviderWithBackend } from './providers/providers.js';
import { readToolResults } from './tool-results.js';
import { EMPTY_TOOLBOX, toolboxOf } from './toolbox.js';

const RESULTS_INPUT = 'data.tools.toolCallResults';

export const AGENT_TASK = defineConnector({
  type: 'io.camunda.agenticai:aiagent:1',
  inputs: { provider: readProvider, data: readAgentData },
  credentials: PROVIDER_CREDENTIALS,
  async execute({ provider, data }, context) {
    const agent = { provider, data, context };
    const { containerElementId, toolCallResults } = data.tools;
    const toolbox =
      containerElementId === undefined ? EMPTY_TOOLBOX : toolboxOf(context.element.model, containerElementId);
    const memory = await loadMemory(data.context, 'data.context', context.documents);
    // Drop the events, which are the entries without a tool call id. The list of results stays in a process variable, so the
    // events would be sent to the language model again in every later round.
    const results = { ...readToolResults(toolCallResults, RESULTS_INPUT), events: [] };
    const missing = missingResults(memory, results);
    if (missing.length > 0) {
      throw new ConnectorInputError(
        `The input '${RESULTS_INPUT}' has no result for the tool calls ${missing.join(', ')}. ` +
          'Expected an entry {id: toolCall._meta.id, name: toolCall._meta.name, content: toolCallResult} for each call.',
      );
    }
    const step = await nextStep(memory, results, toolbox, agent);
    const answer = answerFields(step, agent);
    const saved = await saveMemory(step.memory, data.memory.storage, context);
    const response = { context: saved, ...answer, toolCalls: step.calls };
    return new Completion({ response, variables: defaultOutput(response, agent) });
  },
});

export const AGENT_TASK_PREVIEW = defineConnector({ ...AGENT_TASK, type: 'io.camunda.agenticai:aiagent:0' });

export const AGENT_TASK_WITH_BACKEND = defineConnector({
  ...AGENT_TASK,
  type: 'io.camunda.agenticai:aiagent:task:2',
  inputs: { ...AGENT_TASK.inputs, provider: readProviderWithBackend },
});
