/** `grevy set-variables`: sets variables of one process instance, or of all running ones that a search finds. */
import type { ProcessInstance, SearchPage } from '@grevy/api';
import { both, RUNNING_INSTANCES } from '@grevy/api/search';
import { documentEntries, documentFromEntries } from '@grevy/protocol';
import { INSTANCES_PER_VARIABLE_SEARCH } from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { variablesArgument } from '../../terminal/json-argument.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { runBatchOperation, type BatchOptions } from './batch-operation.js';
import { selectInstances } from './instance-selection.js';
import { INSTANCE_COLUMNS } from './instances.js';

export interface SetVariablesOptions extends BatchOptions {
  readonly variables: string;
  /** A variable that an instance has keeps its value, even if that is null. */
  readonly ifMissing?: boolean;
}

export async function setVariables(
  words: readonly string[],
  rest: RestClient,
  options: SetVariablesOptions,
): Promise<void> {
  const entries = documentEntries(await variablesArgument(options.variables, rest));
  if (entries.length === 0) throw new UsageFailure('--variables names no variable.');
  const names = entries.map(([name]) => name);
  const isCertain = words.length === 1 && words.every(isInt64);
  const owners = (name: string, keys: readonly string[]) =>
    options.ifMissing === true ? instancesWith(name, keys, rest) : Promise.resolve(new Set<string>());
  await runBatchOperation<ProcessInstance>(
    rest,
    {
      path: '/process-instances/search',
      filter: both(await selectInstances(words, rest), RUNNING_INSTANCES),
      concerned: async (found) => {
        if (isCertain && found.length === 0)
          throw new CommandFailure(`No running process instance has the key ${words.join()}.`);
        const keys = found.map(({ processInstanceKey }) => processInstanceKey);
        const having: ReadonlySet<string>[] = [];
        for (const name of names) having.push(await owners(name, keys));
        return found.filter(
          ({ processInstanceKey }) => !having.every((each) => each.has(processInstanceKey)),
        );
      },
      keyField: 'processInstanceKey',
      columns: INSTANCE_COLUMNS,
      verb: 'Update',
      done: 'Updated',
      noun: 'process instance',
      destination: `with ${names.map((name) => `'${name}'`).join(', ')}`,
      isCertain,
      apply: async ({ processInstanceKey: key }) => {
        // A worker may have provided a variable while the question was open.
        const having = await Promise.all(names.map((name) => owners(name, [key])));
        const missing = entries.filter((_, index) => having[index]?.has(key) !== true);
        // As text, so that numbers keep their digits.
        if (missing.length > 0)
          await rest.sendText(
            'PUT',
            `/element-instances/${key}/variables`,
            `{"variables":${documentFromEntries(missing)}}`,
          );
      },
    },
    options,
  );
}

/** Those of the instances that have the variable in their root scope. */
async function instancesWith(
  name: string,
  keys: readonly string[],
  rest: RestClient,
): Promise<ReadonlySet<string>> {
  const found = new Set<string>();
  for (let first = 0; first < keys.length; first += INSTANCES_PER_VARIABLE_SEARCH) {
    const $in = keys.slice(first, first + INSTANCES_PER_VARIABLE_SEARCH);
    const { items } = await rest.send<SearchPage<{ readonly scopeKey: string }>>(
      'POST',
      '/variables/search',
      {
        filter: { name: { $eq: name }, processInstanceKey: { $in }, scopeKey: { $in } },
        page: { limit: $in.length },
      },
    );
    for (const { scopeKey } of items) found.add(scopeKey);
  }
  return found;
}
