/** The commands of zbctl that make one call for a key, and confirm it in a sentence. `update timeout` follows zbctl 8.6. */
import { durationText } from '../terminal/duration.js';
import { singleKey } from './arguments.js';
import { OUTPUT_FLAG, printResponse } from './print-response.js';
import { VARIABLES_FLAG, variablesOf } from './variables.js';
import type { Invocation, ZbctlCommand } from './zbctl-command.js';

interface KeyCommand extends Omit<ZbctlCommand, 'prepare'> {
  call(key: string, invocation: Invocation): Promise<readonly [response: object, sentence: string]>;
}

const COMMANDS: readonly KeyCommand[] = [
  {
    path: ['cancel', 'instance'],
    usage: '<key>',
    summary: 'Cancel a process instance by its key',
    flags: [OUTPUT_FLAG],
    call: async (processInstanceKey, { client }) => [
      await client.cancelProcessInstance({ processInstanceKey }),
      `Canceled process instance with key '${processInstanceKey}'`,
    ],
  },
  {
    path: ['complete', 'job'],
    usage: '<key>',
    summary: 'Complete a job',
    flags: [
      OUTPUT_FLAG,
      VARIABLES_FLAG,
      { name: 'businessId', type: 'string', description: 'Business id to assign to the process instance' },
    ],
    async call(jobKey, { client, flags }) {
      const variables = await variablesOf(flags, client);
      const businessId = flags.text('businessId');
      const response = await client.completeJob({
        jobKey,
        variables,
        ...(businessId !== '' && { businessId }),
      });
      return [response, `Completed job with key '${jobKey}' and variables '${variables}'`];
    },
  },
  {
    path: ['delete', 'resource'],
    usage: '<key>',
    summary: 'Delete a resource by its key',
    flags: [OUTPUT_FLAG],
    call: async (resourceKey, { client }) => [
      await client.deleteResource({ resourceKey }),
      `Deleted resource with key '${resourceKey}'`,
    ],
  },
  {
    path: ['fail', 'job'],
    usage: '<key>',
    summary: 'Fail a job',
    flags: [
      { name: 'errorMessage', type: 'string', description: 'Why it failed' },
      OUTPUT_FLAG,
      { name: 'retries', type: 'int32', description: 'Retries that the job has left; 0 raises an incident' },
      {
        name: 'retryBackoff',
        type: 'duration',
        description: 'Backoff before the job can be activated again, such as 300ms, 50s or 1m',
      },
      VARIABLES_FLAG,
    ],
    required: ['retries'],
    async call(jobKey, { client, flags }) {
      const variables = await variablesOf(flags, client);
      const retries = flags.number('retries');
      const retryBackOff = flags.number('retryBackoff');
      const errorMessage = flags.text('errorMessage');
      const response = await client.failJob({ jobKey, retries, retryBackOff, errorMessage, variables });
      return [
        response,
        `Failed job with key '${jobKey}' and set remaining retries to '${retries}' and variables '${variables}' with retry backoff '${durationText(retryBackOff)}'`,
      ];
    },
  },
  {
    path: ['resolve', 'incident'],
    usage: '<key>',
    summary: 'Resolve an incident of a process instance',
    flags: [OUTPUT_FLAG],
    call: async (incidentKey, { client }) => [
      await client.resolveIncident({ incidentKey }),
      `Resolved an incident of a process instance with key '${incidentKey}'`,
    ],
  },
  {
    path: ['throwError', 'job'],
    usage: '<jobKey>',
    summary: 'Throw a BPMN error from a job',
    flags: [
      { name: 'errorCode', type: 'string', description: 'Code of the error, by which it is caught' },
      { name: 'errorMessage', type: 'string', description: 'More about the error' },
      OUTPUT_FLAG,
      VARIABLES_FLAG,
    ],
    required: ['errorCode'],
    async call(jobKey, { client, flags }) {
      const variables = await variablesOf(flags, client);
      const errorCode = flags.text('errorCode');
      const errorMessage = flags.text('errorMessage');
      const response = await client.throwError({ jobKey, errorCode, errorMessage, variables });
      return [response, `Threw error with code '${errorCode}' on job with key ${jobKey}`];
    },
  },
  {
    path: ['update', 'retries'],
    usage: '<key>',
    summary: 'Set the retries of a job',
    flags: [OUTPUT_FLAG, { name: 'retries', type: 'int32', description: 'Retries that the job has left' }],
    required: ['retries'],
    async call(jobKey, { client, flags }) {
      const retries = flags.number('retries');
      const response = await client.updateJobRetries({ jobKey, retries });
      return [response, `Updated the retries of job with key '${jobKey}' to '${retries}'`];
    },
  },
  {
    path: ['update', 'timeout'],
    usage: '<key>',
    summary: 'Set how long a job stays locked',
    flags: [
      OUTPUT_FLAG,
      { name: 'timeout', type: 'duration', description: 'Time from now, such as 300ms, 50s or 1m' },
    ],
    required: ['timeout'],
    async call(jobKey, { client, flags }) {
      const timeout = flags.number('timeout');
      const response = await client.updateJobTimeout({ jobKey, timeout });
      return [response, `Updated the timeout of job with key '${jobKey}' to '${durationText(timeout)}'`];
    },
  },
];

export const KEY_COMMANDS = COMMANDS.map((command): ZbctlCommand => ({
  ...command,
  prepare: (args) => {
    const key = singleKey(args);
    return async (invocation) => {
      const [response, sentence] = await command.call(key, invocation);
      printResponse(invocation.flags, sentence, response);
    };
  },
}));
