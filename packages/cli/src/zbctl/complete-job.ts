/** `zbctl complete job`: completes a job. */
import { OUTPUT_FLAG, printResponse } from './print-response.js';
import { singleKey } from './arguments.js';
import { VARIABLES_FLAG, variablesOf } from './variables.js';
import type { ZbctlCommand } from './zbctl-command.js';

export const completeJob: ZbctlCommand = {
  path: ['complete', 'job'],
  usage: '<key>',
  summary: 'Complete a job',
  flags: [
    OUTPUT_FLAG,
    VARIABLES_FLAG,
    { name: 'businessId', type: 'string', description: 'Business id to assign to the process instance' },
  ],
  prepare: (args) => {
    const jobKey = singleKey(args);
    return async ({ client, flags }) => {
      const variables = await variablesOf(flags, client);
      const businessId = flags.text('businessId');
      const response = await client.completeJob({
        jobKey,
        variables,
        ...(businessId !== '' && { businessId }),
      });
      printResponse(flags, `Completed job with key '${jobKey}' and variables '${variables}'`, response);
    };
  },
};
