/** The running process instance or element instance in which an expression is evaluated, as the read model shows it to the caller. */
import { MAX_PAGE_ITEMS, type ProcessInstance } from '@grevy/api';
import type { PageRequest } from '@grevy/read-model';
import type { Call } from '../call.js';
import { foundVariables } from '../operations/variables.js';
import { READS_INSTANCES, readOrRefuse } from '../permissions.js';
import { notFound } from '../problem.js';
import { allOf, is, isIn } from '../conditions.js';

export interface RunningScope {
  readonly scopeKey: string;
  readonly instance: ProcessInstance;
}

/**
 * Finds the running process instance or element instance with the given key.
 * @throws Problem if there is none, or the caller may not read its process instance
 */
export async function runningScope(scopeKey: string, call: Call): Promise<RunningScope> {
  const readModel = await call.currentReadModel(scopeKey);
  return readOrRefuse(READS_INSTANCES, call, async ({ access }) => {
    const element = await readModel.find('element-instances', scopeKey, access);
    const instance = await readModel.find(
      'process-instances',
      element?.processInstanceKey ?? scopeKey,
      access,
    );
    if (instance !== undefined && (element ?? instance).endDate === null) return { scopeKey, instance };
    throw notFound(
      `Expected to find a running process instance or element instance with key '${scopeKey}', but there is none`,
    );
  });
}

/**
 * Returns the untruncated JSON of the named variables that are visible in the scope. A masked variable has the placeholder as its
 * value.
 */
export async function variablesOfScope(
  { scopeKey, instance }: RunningScope,
  names: readonly string[],
  call: Call,
): Promise<ReadonlyMap<string, string>> {
  const filter = allOf(
    is('processInstanceKey', instance.processInstanceKey),
    is('effectiveIn', scopeKey),
    isIn('unindexedName', names),
  );
  const values = new Map<string, string>();
  let page: PageRequest = { kind: 'offset', from: 0, limit: MAX_PAGE_ITEMS };
  for (;;) {
    const found = await foundVariables({ filter, sort: [], page }, false, call);
    for (const { name, value } of found.items) values.set(name, value);
    const cursor: string | null = found.page.endCursor;
    if (found.items.length < MAX_PAGE_ITEMS || cursor === null) return values;
    page = { kind: 'after', cursor, limit: MAX_PAGE_ITEMS };
  }
}
