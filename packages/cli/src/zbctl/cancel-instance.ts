/** `zbctl cancel instance`: cancels a process instance. */
import { OUTPUT_FLAG, printResponse } from './print-response.js';
import { singleKey } from './arguments.js';
import type { ZbctlCommand } from './zbctl-command.js';

export const cancelInstance: ZbctlCommand = {
  path: ['cancel', 'instance'],
  usage: '<key>',
  summary: 'Cancel a process instance by its key',
  flags: [OUTPUT_FLAG],
  prepare: (args) => {
    const processInstanceKey = singleKey(args);
    return async ({ client, flags }) => {
      const response = await client.cancelProcessInstance({ processInstanceKey });
      printResponse(flags, `Canceled process instance with key '${processInstanceKey}'`, response);
    };
  },
};
