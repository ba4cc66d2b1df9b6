/** Every command of zbctl that talks to a gateway, and the groups that they are in. */
import { activateJobs } from './activate-jobs.js';
import { broadcastSignal } from './broadcast-signal.js';
import { createInstance } from './create-instance.js';
import { createWorker } from './create-worker.js';
import { deployProcess } from './deploy-process.js';
import { deployResource } from './deploy-resource.js';
import { evaluateDecision } from './evaluate-decision.js';
import { KEY_COMMANDS } from './key-commands.js';
import { publishMessage } from './publish-message.js';
import { setVariables } from './set-variables.js';
import { status } from './status.js';
import { version } from './version.js';
import type { ZbctlCommand } from './zbctl-command.js';

/** The zbctl commands that belong to no group, such as `status`. */
export const TOP_COMMANDS: readonly ZbctlCommand[] = [deployProcess, status, version];

/** The zbctl commands that consist of a group and a subcommand, such as `create instance`. */
export const GROUPED_COMMANDS: readonly ZbctlCommand[] = [
  activateJobs,
  broadcastSignal,
  createInstance,
  createWorker,
  deployResource,
  evaluateDecision,
  publishMessage,
  setVariables,
  ...KEY_COMMANDS,
].sort((one, other) => String(one.path).localeCompare(String(other.path), 'en'));

/** The summary of each command group for the help. */
export const GROUP_SUMMARIES: ReadonlyMap<string, string> = new Map([
  ['activate', 'Activate jobs'],
  ['broadcast', 'Broadcast a signal'],
  ['cancel', 'Cancel a process instance'],
  ['complete', 'Complete a job'],
  ['create', 'Create a process instance or a worker'],
  ['delete', 'Delete a resource'],
  ['deploy', 'Deploy files'],
  ['evaluate', 'Evaluate a decision'],
  ['fail', 'Fail a job'],
  ['generate', 'Generate a completion script'],
  ['publish', 'Publish a message'],
  ['resolve', 'Resolve an incident'],
  ['set', 'Set variables'],
  ['throwError', 'Throw a BPMN error'],
  ['update', 'Update a job'],
]);
