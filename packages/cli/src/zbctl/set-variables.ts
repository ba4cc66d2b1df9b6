/** `zbctl set variables`: sets variables of an element instance. */
import type { Flag } from '../terminal/flag.js';
import { OUTPUT_FLAG, printResponse } from './print-response.js';
import { singleKey } from './arguments.js';
import { editedVariablesOf } from './variables.js';
import type { ZbctlCommand } from './zbctl-command.js';

export const LOCAL_FLAG: Flag = {
  name: 'local',
  type: 'bool',
  bare: 'true',
  description: 'Set them in exactly this scope instead of propagating them to parent scopes',
};

export const setVariables: ZbctlCommand = {
  path: ['set', 'variables'],
  usage: '<key>',
  summary: 'Set variables of an element instance',
  flags: [
    LOCAL_FLAG,
    OUTPUT_FLAG,
    { name: 'variables', type: 'string', description: 'Variables, a JSON object' },
  ],
  required: ['variables'],
  prepare: (args) => {
    const elementInstanceKey = singleKey(args);
    return async ({ client, flags }) => {
      const variables = editedVariablesOf(flags);
      const response = await client.setVariables({
        elementInstanceKey,
        variables,
        local: flags.isOn('local'),
      });
      printResponse(
        flags,
        `Set the variables of element instance with key '${elementInstanceKey}' to '${variables}' with command '${response.key}'`,
        response,
      );
    };
  },
};
