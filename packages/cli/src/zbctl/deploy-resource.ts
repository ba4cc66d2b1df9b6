/** `zbctl deploy resource`: deploys processes, decisions and forms. */
import type { DeploymentWarnings } from '@grevy/client';
import { printModelNotes } from '../terminal/model-notes.js';
import { printJson } from './print-response.js';
import { atLeastOne } from './arguments.js';
import { RESOURCE_NAMES_FLAG, resourcesOf } from './resource-files.js';
import type { ZbctlCommand } from './zbctl-command.js';

export const deployResource: ZbctlCommand = {
  path: ['deploy', 'resource'],
  usage: '<resourcePath>...',
  summary: 'Deploy files: processes, decisions, forms',
  flags: [RESOURCE_NAMES_FLAG],
  prepare: (args) => {
    const paths = atLeastOne(args);
    return async ({ client, flags }) => {
      const resources = await resourcesOf(paths, flags, 'resource');
      printDeployment(await client.deployResource({ resources }));
    };
  },
};

/** Prints the same JSON as the original zbctl. The warnings are printed separately, on standard error. */
export function printDeployment(answer: DeploymentWarnings): void {
  const { warnings: _warnings, omittedWarnings: _omitted, ...response } = answer;
  printModelNotes(answer);
  printJson(response);
}
