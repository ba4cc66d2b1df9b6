// Steps that start process instances, and those of workers that ask for jobs.
import { DEFAULT_TENANT_ID, NO_KEY, type JsonDocument } from '@grevy/protocol';
import type { OpenJobStream } from '../../engine/src/index.js';
import type { CommandTarget } from '../engine/engine-driver.js';

/** `create p {"x":1}` */
export function create(driver: CommandTarget, [bpmnProcessId = '', ...json]: readonly string[]) {
  return driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
    bpmnProcessId,
    variables: documentOf(json),
  });
}

/** `create-with-result p {"x":1}`: the answer comes when the instance has ended. */
export function createWithResult(driver: CommandTarget, [bpmnProcessId = '', ...json]: readonly string[]) {
  return driver.send('PROCESS_INSTANCE_CREATION', 'CREATE_WITH_AWAITING_RESULT', NO_KEY, {
    bpmnProcessId,
    variables: documentOf(json),
  });
}

/** `start-at p a b {"x":1}`: at these elements, if any. `until:c` is a runtime instruction. */
export function startAt(driver: CommandTarget, [bpmnProcessId = '', ...words]: readonly string[]) {
  return driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
    bpmnProcessId,
    startInstructions: words.filter((word) => !/^(\{|until:)/.test(word)).map((elementId) => ({ elementId })),
    runtimeInstructions: words
      .filter((word) => word.startsWith('until:'))
      .map((word) => ({ type: 'TERMINATE_PROCESS_INSTANCE', afterElementId: word.slice('until:'.length) })),
    variables: documentOf(words.filter((word) => word.startsWith('{')).slice(0, 1)),
  });
}

/** `activate t worker=w timeout=1000 max=2 fetch=a,b tenants=t,u lease=true`: what is left out has a default. */
export function activate(driver: CommandTarget, [type = '', ...words]: readonly string[]) {
  const options = optionsOf(words);
  const listed = (name: string) => options.get(name)?.split(',') ?? [];
  return driver.send('JOB_BATCH', 'ACTIVATE', NO_KEY, {
    type: type === '-' ? '' : type,
    worker: options.get('worker') ?? 'worker',
    timeout: Number(options.get('timeout') ?? 300_000),
    maxJobsToActivate: Number(options.get('max') ?? 10),
    variables: listed('fetch'),
    tenantIds: listed('tenants'),
    withLease: options.has('lease'),
  });
}

/** `stream t worker=w timeout=1000 tenant=t lease=true`: from now on jobs of this type and tenant are pushed. */
export function openJobStream(
  streams: Map<string, OpenJobStream>,
  [type = '', ...words]: readonly string[],
): void {
  const options = optionsOf(words);
  streams.set(`${type} ${options.get('tenant') ?? DEFAULT_TENANT_ID}`, {
    streamId: streams.size + 1,
    worker: options.get('worker') ?? 'worker',
    timeoutMs: Number(options.get('timeout') ?? 300_000),
    fetchVariables: [],
    withLease: options.has('lease'),
  });
}

function optionsOf(words: readonly string[]): ReadonlyMap<string, string> {
  return new Map(words.map((word) => word.split('=') as [string, string]));
}

function documentOf(json: readonly string[]): JsonDocument {
  return (json.length === 0 ? '{}' : json.join(' ')) as JsonDocument;
}
