/** `grevy skip`: skips a failed, running or future row of a multi-instance loop. */
import type { Incident, Job, RowSkipResult, SearchPage } from '@grevy/api';
import type { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { formatText } from '../../terminal/format-text.js';
import { isInteger, keyArgument } from '../../terminal/key-argument.js';
import { type OutputOptions, printResult } from '../../terminal/output.js';
import { entityOf } from '../entity.js';

interface SkipOptions extends OutputOptions {
  readonly loop?: string;
}

/** @param row the number of the row's item, or the row's path */
export async function skip(
  key: string,
  row: string | undefined,
  rest: RestClient,
  options: SkipOptions,
): Promise<void> {
  const elementInstanceKey = await elementWith(keyArgument(key), rest);
  const named = row !== undefined && isInteger(row) ? { item: Number(row) } : { path: row };
  const result = await rest.send<RowSkipResult>(
    'POST',
    `/grevy/element-instances/${elementInstanceKey}/row-skip`,
    {
      ...named,
      loopId: options.loop,
    },
  );
  const { path, item, loopId, processInstanceKey, hasStarted } = result;
  const outcome = hasStarted
    ? 'Its running steps are canceled, but nothing that a worker has done or is doing is undone.'
    : 'It will not start.';
  const done = `Skipped ${path ?? `item ${item}`} of the loop ${loopId} in process instance ${processInstanceKey}.`;
  printResult(options, `${formatText(done)} ${outcome}`, result);
}

/** The key of an incident or a job stands for its element instance. */
async function elementWith(key: string, rest: RestClient): Promise<string> {
  const kind = (await entityOf(key, rest))?.kind;
  if (kind === 'incidents') {
    const { elementInstanceKey, state } = await rest.send<Incident>('GET', `/incidents/${key}`);
    if (state !== 'ACTIVE')
      throw new CommandFailure(`Nothing was skipped, because the incident ${key} is no longer open.`);
    return elementInstanceKey;
  }
  if (kind !== 'jobs') return key;
  const { items } = await rest.send<SearchPage<Job>>('POST', '/jobs/search', { filter: { jobKey: key } });
  return items[0]?.elementInstanceKey ?? key;
}
