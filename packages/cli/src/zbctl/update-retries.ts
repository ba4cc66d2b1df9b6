/** `zbctl update retries`: sets the retries of a job. */
import { OUTPUT_FLAG, printResponse } from './print-response.js';
import { singleKey } from './arguments.js';
import type { ZbctlCommand } from './zbctl-command.js';

export const updateRetries: ZbctlCommand = {
  path: ['update', 'retries'],
  usage: '<key>',
  summary: 'Set the retries of a job',
  flags: [OUTPUT_FLAG, { name: 'retries', type: 'int32', description: 'Retries that the job has left' }],
  required: ['retries'],
  prepare: (args) => {
    const jobKey = singleKey(args);
    return async ({ client, flags }) => {
      const retries = flags.number('retries');
      const response = await client.updateJobRetries({ jobKey, retries });
      printResponse(flags, `Updated the retries of job with key '${jobKey}' to '${retries}'`, response);
    };
  },
};
