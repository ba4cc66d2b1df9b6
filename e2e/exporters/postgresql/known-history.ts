// A small history whose figures are known, made with a pinned clock. It begins one hour before the end of March.
import { expect } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ORDER_PROCESS } from '../../../packages/cli/src/example/order-process.js';

export const at = (minutes: number) => new Date(Date.parse('2026-03-31T23:00:00Z') + minutes * 60_000);

const CLAIM = modelToXml(`process claim
  filed: startEvent
  review: userTask native=true candidateGroups="=groups" dueDate="=due" name=Review
  notify: task loop.inputCollection="=[1, 2, 3]"
  copies: subProcess loop.inputCollection="=[1, 2]" {
    copying: startEvent
    copy: task
    g1: copying -> copy
  }
  decide: exclusiveGateway default=settle
  settled: endEvent
  f1: filed -> review
  f2: review -> notify
  f3: notify -> decide
  back: decide -> review if "=again"
  settle: decide -> copies
  f4: copies -> settled`);

/**
 * Orders, as `grevy example` prints them: two small ones are completed after 10 and 20 minutes, and a large one is charged after 30
 * and checked after 100. One is canceled after 40, and one keeps an incident. The cards of two were declined for 5 and 15 minutes.
 *
 * Claims, due after 30 minutes: one is reviewed after 20. One is reviewed after 10 and again after 50. One is canceled, one is
 * overdue, and one has no group and is not due yet.
 */
export async function makeKnownHistory(server: { readonly restAddress: string }): Promise<void> {
  const post = async (path: string, body: object = {}, method = 'POST') => {
    const reply = await send(server, method, path, { body });
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  };
  const clock = (minutes: number) => post('/clock', { timestamp: at(minutes).getTime() }, 'PUT');
  const start = async (processDefinitionId: string, variables: object) =>
    (await post('/process-instances', { processDefinitionId, variables })).processInstanceKey;
  const one = async (kind: string, processInstanceKey: string, state: string) =>
    (await post(`/${kind}/search`, { filter: { processInstanceKey, state } })).items[0];
  const activate = (maxJobsToActivate: number) =>
    post('/jobs/activation', {
      type: 'charge-card',
      worker: 'payments',
      timeout: 86_400_000,
      maxJobsToActivate,
    });
  const jobs = new Map<string, string>();
  const charge = (order: string) => post(`/jobs/${jobs.get(order)}/completion`);
  const fail = (order: string, errorMessage: string) =>
    post(`/jobs/${jobs.get(order)}/failure`, { retries: 0, errorMessage });
  const retry = async (order: string) => {
    await post(`/jobs/${jobs.get(order)}`, { changeset: { retries: 1 } }, 'PATCH');
    await post(`/incidents/${(await one('incidents', order, 'ACTIVE')).incidentKey}/resolution`);
    await activate(1);
  };
  const complete = async (instance: string, assignee: string, variables = {}) => {
    const { userTaskKey } = await one('user-tasks', instance, 'CREATED');
    await post(`/user-tasks/${userTaskKey}/assignment`, { assignee });
    await post(`/user-tasks/${userTaskKey}/completion`, { variables });
  };

  await clock(0);
  for (const xml of [ORDER_PROCESS, CLAIM]) expect((await deployed(server, xml)).status).toBe(200);
  const orders = [];
  for (const total of [10, 10, 500, 10, 10]) orders.push(await start('order', { total }));
  const [quick, slow, large, canceled, stuck] = orders;
  for (const { processInstanceKey, jobKey } of (await activate(5)).jobs) jobs.set(processInstanceKey, jobKey);
  await fail(slow, 'Card 1234 was declined');
  await fail(large, 'Card 99 was declined');
  await fail(stuck, 'No connection');
  const claim = (groups: string[], due = at(30)) => start('claim', { groups, due, again: false });
  const [once, twice, withdrawn] = [
    await claim(['sales']),
    await claim(['sales', 'legal']),
    await claim(['sales']),
  ];
  await claim(['sales', 'legal', 'sales']);
  const unhurried = await claim([], new Date('2999-01-01'));
  await post(`/user-tasks/${(await one('user-tasks', unhurried, 'CREATED')).userTaskKey}/assignment`, {
    assignee: 'ann',
  });

  await clock(5);
  await retry(slow);
  await clock(10);
  await charge(quick);
  await complete(twice, 'ann', { again: true });
  await clock(15);
  await retry(large);
  await clock(20);
  await charge(slow);
  await complete(once, 'ann');
  await clock(30);
  await charge(large);
  await clock(40);
  for (const key of [canceled, withdrawn]) await post(`/process-instances/${key}/cancellation`);
  await clock(50);
  await complete(twice, 'bob', { again: false });
  await clock(100);
  await complete(large, 'cem');
}
