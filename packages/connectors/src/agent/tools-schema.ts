/** Describes the tools of an ad-hoc sub-process, for a process that calls a language model by itself (spec 34 §6.6). */
import { defineConnector } from '../connector.js';
import { input } from '../input.js';
import { toolboxOf } from './toolbox.js';

export const TOOLS_SCHEMA = defineConnector({
  type: 'io.camunda.agenticai:adhoctoolsschema:1',
  inputs: { data: input.object({ containerElementId: input.text }) },
  credentials: [],
  execute({ data }, { element }) {
    const { tools, gatewayIds } = toolboxOf(element.model, data.containerElementId);
    return Promise.resolve({
      // A tool's name is its element id, because the process activates the element by this name.
      toolDefinitions: tools.map(({ elementId: name, description, inputSchema }) => ({
        name,
        description,
        inputSchema,
      })),
      ...(gatewayIds.length > 0 && {
        gatewayToolDefinitions: gatewayIds.map((name) => ({ type: 'mcpClient', name })),
      }),
    });
  },
});
