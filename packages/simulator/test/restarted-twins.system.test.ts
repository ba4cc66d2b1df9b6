// The law of restarts (spec 30 §7.6): apart from durations that begin again, every job that a restarted case runs more or less often than
// its twin was under way at the cancellation, or needed an option. A repeated request starts nothing. Two installations get the same
// requests, and their jobs and the states of their engines are compared. The law for searches is in cli/test/restart.system.test.ts.
import assert from 'node:assert/strict';
import { RESTART_RULES } from '@grevy/engine';
import {
  keyFromText,
  keyToText,
  partitionOfKey,
  USER_TASK_JOB_TYPE,
  userTaskOfHeaders,
} from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { blockArbitrary, processArbitrary } from '@grevy/test-support/models/random-block';
import { MESSAGE_NAMES, modelOf, RANDOM_DECISION } from '@grevy/test-support/models/random-process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ADMINISTRATOR, type Product } from '../src/explorer/product.js';
import { startProduct } from '../src/explorer/product/start-product.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 100);
const STEPS_AFTER_RESTART = 12;
const KEY_RETENTION_MS = 60_000;
/** Only a timer that an operator has postponed is due this late. */
const POSTPONED_MS = Date.parse('2040-01-01');

const nameOfJob = ({ elementId, jobKind, jobListenerEventType, type }) =>
  `${elementId} ${jobKind} ${jobListenerEventType} ${type}`;

/** The fields of a row that a restart has to restore by its own rules. */
const restoredFields = (table: string, row: object) =>
  Object.fromEntries(Object.entries(row).filter(([name]) => RESTART_RULES[table][name] === 'restored'));

const attributesOfJob = (state, { key, value }) => ({
  ...userTaskOfHeaders(value.customHeaders),
  ...state.userTasks.jobAttributes.get(key),
});

class Case {
  key = '';

  constructor(readonly product: Product) {}

  static async start(model: string, byMessage: boolean): Promise<Case> {
    const environment = { GREVY_STARTS_IDEMPOTENCYKEYRETENTION: `${KEY_RETENTION_MS}ms` };
    const installation = {
      brokers: 1,
      partitions: 1,
      hasAuthorizations: false,
      hasTenants: false,
      environment,
    };
    const started = new Case(await startProduct(installation, 1));
    const parts = [
      { name: 'resources', fileName: 'random.bpmn', text: modelToXml(model) },
      { name: 'resources', fileName: 'random.dmn', text: RANDOM_DECISION },
    ];
    await started.product.call(ADMINISTRATOR, { api: 'rest', operation: 'POST /deployments', parts });
    const body = {
      processDefinitionId: 'random',
      variables: { key: 'k', x: 1, coupon: 'C1', order: { total: 1 } },
    };
    const message = { name: 'start', correlationKey: 'k', variables: body.variables };
    const response = await started.post(
      ...(byMessage ? ['/messages/correlation', {}, message] : ['/process-instances', {}, body]),
    );
    started.key = response.body.processInstanceKey;
    return started;
  }

  post(route: string, path: object, body?: object, method = 'POST') {
    return this.product.call(ADMINISTRATOR, { api: 'rest', operation: `${method} ${route}`, path, body });
  }

  ofInstance(route: string, body?: object) {
    const [, prefix = '', action] = /^(\/grevy)?(.*)$/.exec(route);
    return this.post(
      `${prefix}/process-instances/{processInstanceKey}${action}`,
      { processInstanceKey: this.key },
      body,
    );
  }

  events(valueType: string, intent: string) {
    return this.product.records.filter((each) => each.valueType === valueType && each.intent === intent);
  }

  /** The element instances in an order that does not depend on keys, each with what can be done to it. */
  tree(key = keyFromText(this.key)) {
    const state = this.product.stateOf(partitionOfKey(key));
    const instance = state.elementInstances.get(key);
    if (instance === undefined) return { shown: 'ended', actions: [], scopes: [] };
    const own = (table) =>
      [...table.entries()]
        .map(([key, row]) => ({ key, ...row }))
        .filter(({ value }) => value.elementInstanceKey === key);
    const job = own(state.jobs).find((each) => each.key === instance.jobKey) ?? own(state.jobs)[0];
    const jobKey = job && keyToText(job.key);
    const task = state.userTasks.ofElement(key);
    const [incident] = own(state.incidents);
    const timers = own(state.timers.table).sort((a, b) =>
      a.value.targetElementId.localeCompare(b.value.targetElementId),
    );
    const called = state.elementInstances.get(instance.calledChildInstanceKey);
    const children = [...state.childrenOf(key), ...(called ? [called] : [])]
      .map((child) => this.tree(child.key))
      .sort((a, b) => JSON.stringify(a.shown).localeCompare(JSON.stringify(b.shown)));
    const actions = [];
    if (incident !== undefined) actions.push({ kind: 'incident', key: keyToText(incident.key), jobKey });
    else if (job !== undefined)
      actions.push({ kind: job.value.jobKind, key: jobKey, isTask: job.value.type === USER_TASK_JOB_TYPE });
    else if (task?.state === 'CREATED')
      actions.push({ kind: 'task', key: keyToText(task.value.userTaskKey), isTask: true });
    for (const { key, value } of timers)
      actions.push({ kind: 'timer', key: keyToText(key), dueMs: value.dueDate });
    // A scope that only waits for its end listeners has no content and no events that an interruption could affect.
    const interruptedBy = instance.state === 'ELEMENT_COMPLETING' ? '' : instance.interruptingElementId;
    const shown = {
      id: instance.value.elementId,
      state: instance.state,
      variables: state
        .localVariables(key)
        .map(({ name, value }) => `${name}=${value}`)
        .sort(),
      // No join fires in an interrupted scope.
      tokens:
        interruptedBy === '' &&
        instance.state !== 'ELEMENT_COMPLETING' &&
        instance.takenSequenceFlows.map((each) => `${each.sequenceFlowId} × ${each.count}`).sort(),
      interruptedBy,
      listener: instance.startedListeners,
      job: job && { type: job.value.type, ...restoredFields('jobs', job.value) },
      task: task && { state: task.state, ...restoredFields('user-tasks', task.value) },
      jobTask:
        job?.value.type === USER_TASK_JOB_TYPE && restoredFields('user-tasks', attributesOfJob(state, job)),
      lock: state.messageStartEventSubscriptions.locks.get(key)?.correlationKey,
      incident: incident?.value.errorType,
      timers: timers.map(({ value }) => restoredFields('timers', value)),
      messages: own(state.processMessageSubscriptions.table)
        .map(({ value }) => `${value.elementId} ${value.correlationKey}`)
        .sort(),
      compensations: [...state.compensationSubscriptions.openIn(key)]
        .map(({ value }) => `${value.compensableActivityId} ${value.compensationHandlerId}`)
        .sort(),
      children: children.map((child) => child.shown),
    };
    const scopes = [{ key: keyToText(key), names: shown.variables.map((each) => each.split('=')[0]) }];
    return {
      shown,
      actions: [...actions, ...children.flatMap((child) => child.actions)],
      scopes: [...scopes, ...children.flatMap((child) => child.scopes)],
    };
  }

  async act({ kind, key, jobKey }, x: number) {
    if (kind === 'timer') return this.post('/grevy/timers/{timerKey}/firing', { timerKey: key });
    if (kind === 'task')
      return this.post('/user-tasks/{userTaskKey}/completion', { userTaskKey: key }, { variables: { x } });
    if (kind === 'incident') {
      if (jobKey) await this.post('/jobs/{jobKey}', { jobKey }, { changeset: { retries: 1 } }, 'PATCH');
      return this.post('/incidents/{incidentKey}/resolution', { incidentKey: key });
    }
    if (x === 5 && kind === 'BPMN_ELEMENT')
      return this.post('/jobs/{jobKey}/failure', { jobKey: key }, { retries: 0 });
    const hasResult = kind === 'BPMN_ELEMENT' || (kind === 'EXECUTION_LISTENER' && x === 0);
    return this.post('/jobs/{jobKey}/completion', { jobKey: key }, hasResult ? { variables: { x } } : {});
  }

  /** Somebody changes a field, or sets or removes a variable of the process or of an element. */
  async edit(choice: number, x: number) {
    const scopes = this.tree().scopes.filter(({ names }) => names.length > 0);
    const { key = this.key, names = [] } = scopes[x < 3 ? 0 : choice % scopes.length] ?? {};
    // Without its correlation key, a scope could not subscribe again, which a restart refuses.
    const removable = names.filter((name) => name !== 'key' && name !== 'x');
    const path = removable[choice % removable.length] ?? 'coupon';
    const change = [
      { path: 'order.total', value: choice },
      { path: 'coupon', value: choice },
    ][x];
    return this.post(
      '/grevy/element-instances/{elementInstanceKey}/variable-edits',
      { elementInstanceKey: key },
      { edits: [{ ...(change ?? { path, unset: true }), scopeKey: key }] },
    );
  }

  /** An operator postpones a timer, changes a task or prioritizes a job. */
  async operate(choice: number, x: number) {
    const actions = this.tree().actions.filter(({ kind }) =>
      ['timer', 'task', 'BPMN_ELEMENT'].includes(kind),
    );
    if (actions.length === 0) return {};
    const { kind, key, isTask } = actions[choice % actions.length];
    const date = `2040-01-0${x + 1}T00:00:00.000Z`;
    if (kind === 'timer')
      return this.post('/grevy/timers/{timerKey}/rescheduling', { timerKey: key }, { dueDate: date });
    if (!isTask) return this.post('/jobs/{jobKey}', { jobKey: key }, { changeset: { priority: x } }, 'PATCH');
    const path = { userTaskKey: key };
    if (x === 0) return this.post('/user-tasks/{userTaskKey}/assignee', path, undefined, 'DELETE');
    if (x === 1) return this.post('/user-tasks/{userTaskKey}/assignment', path, { assignee: 'bob' });
    const changeset = { candidateGroups: [`group${x}`], priority: choice, dueDate: date, followUpDate: date };
    return this.post('/user-tasks/{userTaskKey}', path, { changeset }, 'PATCH');
  }

  /** A worker, a person or an event does something. */
  async step([kind, choice, x]: readonly number[]) {
    if (kind > 12) return this.operate(choice, x);
    if (kind > 9) return this.edit(choice, x);
    const { actions } = this.tree();
    if (kind > 2 && actions.length > 0) return this.act(actions[choice % actions.length], x);
    if (kind % 3 === 0) return this.post('/signals/broadcast', {}, { signalName: 'go' });
    if (kind % 3 === 1) {
      const variables = choice % 2 === 0 ? { x } : { ping: x };
      return this.post(
        '/element-instances/{elementInstanceKey}/variables',
        { elementInstanceKey: this.key },
        { variables },
        'PUT',
      );
    }
    const awaited = MESSAGE_NAMES.filter((name) => name !== 'start');
    const message = { name: awaited[choice % awaited.length], correlationKey: 'k', variables: { sent: x } };
    return this.post('/messages/publication', {}, message);
  }

  async finishAll(kind: string) {
    for (let next; (next = this.tree().actions.find((action) => action.kind === kind));) {
      const { isSuccess, body } = await this.act(next, 1);
      assert(isSuccess, JSON.stringify(body));
    }
  }
}

/** Returns a check that both cases have created the same jobs since this call, except for the work that is under way now. */
function watchJobs(twin: Case, restarted: Case) {
  const state = twin.product.stateOf(1);
  const open = [...state.jobs.entries()].map(([, { value }]) => nameOfJob(value));
  // A task is created again as a whole, and its listeners have to learn of the new one.
  const tasks = [...state.elementInstances.entries()].flatMap(([key, { value }]) =>
    state.userTasks.ofElement(key) === undefined ? [] : `${value.elementId} TASK_LISTENER`,
  );
  const counts = [twin, restarted].map((each) => each.events('JOB', 'CREATED').length);
  return (cancelListeners: readonly object[]) => {
    const [expected, found] = [twin, restarted].map((each, index) =>
      each
        .events('JOB', 'CREATED')
        .slice(counts[index])
        .filter((job) => !cancelListeners.includes(job))
        .map(({ value }) => nameOfJob(value))
        .filter((name) => !open.includes(name) && !tasks.some((task) => name.startsWith(task)))
        .sort(),
    );
    assert.deepEqual(found, expected);
  };
}

/** The elements whose jobs have completed inside the active instances of an element, also in the processes that those have called. */
function finishedInside(twin: Case, elementId: string): readonly string[] {
  const inside = new Set();
  for (const { key, value } of twin.events('PROCESS_INSTANCE', 'ELEMENT_ACTIVATING')) {
    const isActive = value.elementId === elementId && twin.product.stateOf(1).elementInstances.has(key);
    if (isActive || inside.has(value.flowScopeKey) || inside.has(value.parentElementInstanceKey))
      inside.add(key);
  }
  return twin
    .events('JOB', 'COMPLETED')
    .filter(({ value }) => value.jobKind === 'BPMN_ELEMENT' && inside.has(value.elementInstanceKey))
    .map(({ value }) => value.elementId);
}

/** The request is repeated after its successor has been erased, and after its idempotency key has expired. */
async function checkRepetition(source: Case, body: object, successor: string) {
  await source.post(
    '/process-instances/{processInstanceKey}/cancellation',
    { processInstanceKey: successor },
    { skipListeners: true },
  );
  await source.post(
    '/grevy/process-instances/{processInstanceKey}/erasure',
    { processInstanceKey: successor },
    {},
  );
  await source.product.advance(2 * KEY_RETENTION_MS);
  const started = source.events('PROCESS_INSTANCE_CREATION', 'CREATED').length;
  assert.equal((await source.ofInstance('/grevy/restart', body)).body.isRepeated, true);
  assert.equal(source.events('PROCESS_INSTANCE_CREATION', 'CREATED').length, started);
}

async function restartCompleted(completed: Case): Promise<string> {
  assert.equal((await completed.ofInstance('/grevy/restart', {})).status, 409);
  const body = { from: 'BEGINNING' };
  // An instance that has continued a canceled one lacks the message with which that one began.
  if (completed.events('PROCESS_INSTANCE_RESTART', 'LOCK_RESTORED').length > 0) {
    const { refusals } = (await completed.ofInstance('/grevy/restart-dry-run', body)).body;
    assert.deepEqual(
      refusals.map(({ kind }) => kind),
      ['START_INSTRUCTIONS'],
    );
    return 'START_INSTRUCTIONS';
  }
  await checkRepetition(
    completed,
    body,
    (await completed.ofInstance('/grevy/restart', body)).body.processInstanceKey,
  );
  return 'completed before';
}

/** Returns how the comparison has ended. */
async function compare(twin: Case, restarted: Case, before: number[][], after: number[][]): Promise<string> {
  for (const dice of before) for (const each of [twin, restarted]) await each.step(dice);
  if (twin.tree().shown === 'ended') return restartCompleted(restarted);
  const stood = JSON.stringify(twin.tree().shown);
  const checkJobs = watchJobs(twin, restarted);
  const jobCount = restarted.events('JOB', 'CREATED').length;
  if (after[0][1] % 4 === 0) await restarted.ofInstance('/suspension');
  await restarted.ofInstance('/cancellation');
  for (const kind of ['TASK_LISTENER', 'EXECUTION_LISTENER']) await restarted.finishAll(kind);
  const cancelListeners = restarted.events('JOB', 'CREATED').slice(jobCount);

  const { refusals, differences } = (await restarted.ofInstance('/grevy/restart-dry-run', {})).body;
  const lists = (kind: string, id?: string) =>
    differences.some((each) => each.kind === kind && (!id || each.elementId === id));
  const first = differences.filter(({ kind }) => kind === 'LISTENER_RAN');
  assert.deepEqual(differences.slice(0, first.length), first);
  for (const { value } of cancelListeners)
    assert(
      first.some(({ message }) => message.includes(`'${value.type}' of '${value.elementId}'`)),
      nameOfJob(value),
    );
  const response = await restarted.ofInstance('/grevy/restart', {});
  assert.equal(response.status, refusals.length === 0 ? 200 : 409);
  if (refusals.length > 0) {
    // A refusal needs a cause that the twin shows.
    const causes = {
      PARTLY_DONE: /"id":"(loop|bounded|adHoc|callActivity|scriptTask|businessRuleTask)/,
      COMPENSATING: /"id":"(handler|intermediateThrowEvent)/,
      IN_TRANSITION:
        /TERMINATING|"id":"(handler|intermediateCatchEvent)\d+","state":"ELEMENT_(ACTIVATING|COMPLETING)|^{"id":"random","state":"ELEMENT_ACTIVATING".*"lock"/,
    };
    for (const { kind, message } of refusals)
      assert.match(stood, causes[kind] ?? /^$/, `${message} ${stood}`);
    if (refusals.every(({ kind }) => kind === 'PARTLY_DONE')) {
      const body = { rerunElementIds: refusals.map((each) => each.elementId) };
      const rerun = await restarted.ofInstance('/grevy/restart', body);
      assert.equal(rerun.status, 200, JSON.stringify(rerun.body));
      const named = rerun.body.differences.map(({ message }) => message).join('\n');
      for (const id of body.rerunElementIds.flatMap((each) => finishedInside(twin, each)))
        assert(named.includes(`the finished step '${id}'`), `${id} is missing in ${named}`);
      await checkRepetition(restarted, body, rerun.body.processInstanceKey);
    }
    return refusals[0].kind;
  }
  assert.deepEqual(response.body.differences, differences);
  restarted.key = response.body.processInstanceKey;

  // The twin catches up on what the preview has listed.
  if (differences.some(({ message }) => message.endsWith('is lost.'))) return 'lost a change of a task';
  const incidents = twin.tree().actions.filter(({ kind }) => kind === 'incident');
  assert.equal(lists('INCIDENT'), incidents.length > 0);
  for (const incident of incidents) await twin.act(incident, 1);
  if (lists('USER_TASK')) for (const each of [twin, restarted]) await each.finishAll('TASK_LISTENER');

  for (const dice of [...after, undefined]) {
    const [expected, found] = [twin.tree(), restarted.tree()];
    assert.deepEqual(found.shown, expected.shown);
    const dueDates = ({ actions }) => actions.flatMap(({ dueMs }) => dueMs ?? []).sort((a, b) => a - b);
    for (const [index, dueMs] of dueDates(expected).entries())
      assert(dueMs < POSTPONED_MS || dueDates(found)[index] === dueMs, 'A postponed timer is due earlier');
    checkJobs(cancelListeners);
    if (dice === undefined || expected.shown === 'ended') break;
    const { status, body } = await twin.step(dice);
    // Twins would also stay equal if both rejected every request as malformed.
    assert.doesNotMatch(body?.detail ?? '', /cannot be parsed/);
    assert.equal((await restarted.step(dice)).status, status);
  }
  const path = ({ product, key }: Case) =>
    product.records.findLast(
      (each) =>
        each.recordType === 'EVENT' && each.valueType === 'PROCESS_INSTANCE' && keyToText(each.key) === key,
    ).intent;
  assert.equal(path(restarted), path(twin));
  return 'equal';
}

test('a restarted instance does what its twin does', { timeout: RUNS * 10_000 }, async () => {
  const dice = fc.noBias(fc.tuple(fc.nat(16), fc.nat(99), fc.nat(5)));
  const job = { kind: 'job', type: 'serviceTask', mapped: true };
  const task = { kind: 'task', type: 'task' };
  const undoable = (body) => ({ kind: 'compensable', body, handler: job, isThrown: false });
  const nested = (body) => ({ kind: 'subProcess', body, end: 'none' });
  const looped = (body) => ({ kind: 'multiInstance', body, sequential: true, endsEarly: false });
  const undo = { kind: 'compensate' };
  // These have usually completed when the case is canceled, and some have been compensated already.
  const earlierWork = fc.array(
    fc.constantFrom(
      ...[undoable(task), nested(undoable(task)), looped(undoable(task)), undoable(undoable(task)), undo],
      nested({ kind: 'sequence', blocks: [undoable(task), undo, undoable(task)] }),
    ),
    { maxLength: 3 },
  );
  const outcomes: Record<string, number> = {};

  await fc.assert(
    fc.property(
      fc.noBias(processArbitrary),
      fc.noBias(blockArbitrary),
      fc.noBias(earlierWork),
      fc.option(fc.nat(), { nil: undefined, freq: 2 }),
      fc.boolean(),
      fc.array(dice, { maxLength: 16, size: 'max' }),
      fc.array(dice, { minLength: STEPS_AFTER_RESTART, maxLength: STEPS_AFTER_RESTART }),
      async ({ body, events }, beside, earlier, listenerSeed, byMessage, before, after) => {
        // Most blocks pass without waiting, so the last job keeps the instance running.
        const blocks = [...earlier, { kind: 'parallel', branches: [body, beside] }, job, undo, job];
        const model = modelOf({
          body: { kind: 'sequence', blocks },
          startEvents: byMessage ? ['message'] : [],
          events,
          listenerSeed,
        }).replace(
          /^process random(?: listeners=(.*))?$/m,
          (_, others) => `process random listeners=${others ? `${others},` : ''}cancel:release`,
        );
        const cases = [await Case.start(model, byMessage), await Case.start(model, byMessage)];
        try {
          // A restarted instance can be the source of another restart.
          let outcome = await compare(...cases, before, after.slice(0, 3));
          if (outcome === 'equal') outcome = await compare(...cases, [], after.slice(3));
          outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
          for (const { product } of cases) {
            assert.deepEqual(product.loggedErrors, []);
            assert(!product.records.some(({ valueType }) => valueType === 'ERROR'));
          }
          const [{ product }] = cases.slice(1);
          assert.deepEqual(product.replayedStateOf(1).tables.dump(), product.stateOf(1).tables.dump());
        } catch (error) {
          throw new Error(`${error.message}\n${model}`, { cause: error });
        } finally {
          for (const { product } of cases) await product.close();
        }
      },
    ),
    { numRuns: RUNS, endOnFailure: true },
  );

  expect(Object.keys(outcomes), JSON.stringify(outcomes)).toEqual(
    expect.arrayContaining(['equal', 'PARTLY_DONE', 'completed before']),
  );
});
