// The steps for user tasks and their listeners:
//
//   task CLAIM review {"assignee":"ann"}         a command for the newest task of an element; UPDATE names what it changes
//   listener review {"denied":true}              completes the newest job of an element with this result
//   as user ann, as client robot, as nobody      who sends the following commands
import {
  listenerResult,
  USER_TASK_ATTRIBUTES,
  type CommandIntentOf,
  type Key,
  type Sender,
} from '@grevy/protocol';
import type { EngineDriver } from '../engine/engine-driver.js';

export function sendTaskCommand(driver: EngineDriver, intent: string, key: Key, json: readonly string[]) {
  const value = JSON.parse(json.join(' ') || '{}');
  const changedAttributes = intent === 'UPDATE' ? USER_TASK_ATTRIBUTES.filter((name) => name in value) : [];
  const variables = JSON.stringify(value.variables ?? {});
  return driver.send('USER_TASK', intent as CommandIntentOf<'USER_TASK'>, key, {
    ...value,
    changedAttributes,
    variables,
  });
}

export function completeListenerJob(driver: EngineDriver, jobKey: Key, json: readonly string[]) {
  return driver.send('JOB', 'COMPLETE', jobKey, {
    result: listenerResult(JSON.parse(json.join(' ') || '{}')),
  });
}

export function senderNamed([kind, name = '']: readonly string[]): Sender | undefined {
  return kind === 'user' || kind === 'client' ? { kind, name } : undefined;
}
