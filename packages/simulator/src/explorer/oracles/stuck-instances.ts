/**
 * An oracle for the product's deadlock detection. It drives instances forward by completing jobs and tasks and by triggering
 * messages, signals and timers. An instance that is then still running, with nothing left to wait for, must be reported as
 * deadlocked. Conversely, a join that was reported as deadlocked must never fire.
 */
import { type Key, keyToText } from '@grevy/protocol';
import { rowsOf } from '../engine-rows.js';
import { type Oracle, Violation } from '../oracle.js';
import { ADMINISTRATOR, type Json, type Product } from '../product.js';
import { instancesWithDeferredSteps, waitStatesOf } from './instance-state.js';
import { itemIn, itemsIn, textIn } from './searches/item.js';

/** The number of requests is limited, because loops and repeating events never run out of work. */
const MAX_REQUESTS = 60;

type Service = readonly [operation: string, path: Readonly<Record<string, string>>, body?: Json];

export function stuckInstancesOracle(product: Product, random: () => number): Oracle {
  const call = async (...[operation, path, body]: Service) =>
    (await product.call(ADMINISTRATOR, { api: 'rest', operation, path, ...(body !== undefined && { body }) }))
      .body;
  /**
   * The sequence flows that Grevy has reported as unreachable, by instance. The oracle later checks that they were never taken.
   * It skips flows inside a sub-process, because another run of the sub-process may take them.
   */
  const claims: { readonly instance: Key; readonly flowIds: readonly string[]; readonly since: number }[] =
    [];

  async function checkList(): Promise<void> {
    const scopes = rowsOf(product, (state) => state.elementInstances);
    const instances = new Set(
      scopes.flatMap((each) => (each.takenSequenceFlows.length > 0 ? each.value.processInstanceKey : [])),
    );
    const deadlocked: Key[] = [];
    for (const instance of instances) {
      const path = { processInstanceKey: keyToText(instance) };
      const { items } = itemIn(
        await call('GET /grevy/process-instances/{processInstanceKey}/waiting-reasons', path),
      );
      const flowIds = itemsIn(items).flatMap(
        ({ reason }) => itemIn(itemIn(reason)['deadlock'] ?? {})['unreachableFlowIds'] ?? [],
      );
      if (flowIds.length > 0) deadlocked.push(instance);
      claims.push({ instance, flowIds: flowIds.map(textIn), since: product.records.length });
    }
    const missed = stuckInstances(product).find((key) => !deadlocked.includes(key));
    if (missed !== undefined)
      throw new Violation(
        'problems: an instance with nothing to wait for is listed',
        `${keyToText(missed)} is not`,
      );
    const { totals } = itemIn(await call('GET /grevy/problems', {}));
    const count = Number(itemsIn(totals).find(({ kind }) => kind === 'deadlocks')?.['count']);
    if (count !== deadlocked.length)
      throw new Violation(
        'problems: the list and the waiting reasons have the same deadlocks',
        `${count} instead of ${deadlocked.length}`,
      );
  }

  function checkClaims(): void {
    for (const { instance, flowIds, since } of claims)
      for (const record of product.records.slice(since)) {
        if (record.valueType !== 'PROCESS_INSTANCE' || record.intent !== 'SEQUENCE_FLOW_TAKEN') continue;
        const { flowScopeKey, elementId } = record.value;
        if (flowScopeKey === instance && flowIds.includes(elementId))
          throw new Violation(
            'problems: no token arrives at a deadlock',
            `${keyToText(instance)} has taken ${elementId}`,
          );
      }
  }

  return {
    async conclude() {
      await checkList();
      // The loop below drives instances to their end. It is skipped for half of the scenarios in which no token waits at a join,
      // so that some running instances are left for the dead-end oracle to check.
      if (claims.length === 0 && random() < 0.5) return;
      const served = new Set<string>();
      while (served.size < MAX_REQUESTS) {
        const open = servicesOf(product).filter((service) => !served.has(JSON.stringify(service)));
        const service = open[Math.floor(random() * open.length)];
        if (service === undefined) break;
        served.add(JSON.stringify(service));
        await call(...service);
        if (served.size % 10 === 0) await checkList();
      }
      await checkList();
      checkClaims();
    },
  };
}

/** Returns a request for each job, task, timer or subscription that an instance waits for. Sending the request ends that wait. */
function servicesOf(product: Product): readonly Service[] {
  return [
    ...rowsOf(product, (state) => state.jobs).map(({ key }): Service => [
      'POST /jobs/{jobKey}/completion',
      { jobKey: keyToText(key) },
      { ignoreLease: true },
    ]),
    ...rowsOf(product, (state) => state.userTasks.native)
      .filter(({ state }) => state === 'CREATED')
      .map(({ key }): Service => [
        'POST /user-tasks/{userTaskKey}/completion',
        { userTaskKey: keyToText(key) },
        {},
      ]),
    ...rowsOf(product, (state) => state.timers.table)
      .filter(({ value }) => value.elementInstanceKey > 0)
      .map(({ key }): Service => ['POST /grevy/timers/{timerKey}/firing', { timerKey: keyToText(key) }]),
    ...rowsOf(product, (state) => state.processMessageSubscriptions.table).map(
      ({ key, value: { messageName: name, correlationKey, tenantId } }): Service => [
        'POST /messages/publication',
        {},
        { name, correlationKey, tenantId, messageId: keyToText(key) },
      ],
    ),
    ...rowsOf(product, (state) => state.signalSubscriptions.table)
      .filter(({ value }) => value.catchEventInstanceKey > 0)
      .map(({ key, value: { signalName, tenantId } }): Service => [
        'POST /signals/broadcast',
        {},
        { signalName, tenantId, variables: { subscription: keyToText(key) } },
      ]),
  ];
}

/**
 * Returns the running instances that have no wait state. An instance is not stuck if it is suspended, is paused in a stopped
 * loop, or waits for a client to activate an ad-hoc element.
 */
function stuckInstances(product: Product): readonly Key[] {
  const owners = new Set([
    ...waitStatesOf(product).flatMap(({ kind, ownerKey }) => (kind === 'element instance' ? [] : ownerKey)),
    ...rowsOf(product, (state) => state.suspensions.table).map(({ key }) => key),
    ...instancesWithDeferredSteps(product),
  ]);
  const elements = rowsOf(product, (state) => state.elementInstances);
  const waiting = elements
    .filter(({ key, value }) => owners.has(key) || value.bpmnElementType === 'AD_HOC_SUB_PROCESS')
    .map(({ value }) => value.processInstanceKey);
  return elements.map(({ value }) => value.processInstanceKey).filter((key) => !waiting.includes(key));
}
