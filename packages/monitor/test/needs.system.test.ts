// The monitor offers an action exactly if the server accepts the requests that the action sends.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company } from '@grevy/test-support/server/company';
import { startConfiguredApi } from '@grevy/test-support/server/configured-api';
import { NEEDS } from '../src/sign-in/needs.js';
import { missingPermissionOf, type Need, type Needs } from '../src/sign-in/permissions.js';

const company = await Company.start();
const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const ROOT = company.headersOf('root', 'secret');
const OLGA = company.headersOf('olga', 'secret');
const TASK = { assignee: null, candidateUsers: ['olga'], candidateGroups: [] };

const modelOf = (id: string) =>
  modelToXml(`process ${id}
    start: startEvent
    fork: parallelGateway
    work: serviceTask type=work
    review: userTask native=true candidateUsers=olga
    paid: intermediateCatchEvent onMessage=paid correlationKey="=1"
    later: intermediateCatchEvent timeDuration=P1D
    f1: start -> fork
    f2: fork -> work
    f3: fork -> review
    f4: fork -> paid
    f5: fork -> later`);

let api;
const keys = { order: '', other: '', rules: '' };

async function asRoot(method: string, path: string, body?: object) {
  const reply = await send(api, method, path, { headers: ROOT, body });
  expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
  return reply.body;
}

class Denied extends Error {}

/** Any other failure than a missing permission is a fault of the test. */
async function asOlga(method: string, path: string, body?: object, headers = {}) {
  const reply = await send(api, method, path, { headers: { ...OLGA, ...headers }, body });
  if (reply.status === 403) throw new Denied();
  expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
  return reply.body;
}

/** Searches and selections leave out what the caller may not touch. */
function denyIfNone(count: number): void {
  if (count === 0) throw new Denied();
}

const start = async () =>
  (await asRoot('POST', '/process-instances', { processDefinitionId: 'order' })).processInstanceKey;
const firstOf = async (kind: string, processInstanceKey: string) =>
  (await asRoot('POST', `/${kind}/search`, { filter: { processInstanceKey } })).items[0];
const waitingOf = async (key: string, kind: string) =>
  (await asRoot('GET', `/grevy/process-instances/${key}/waiting-reasons`)).items.find(
    ({ reason }) => reason.kind === kind,
  ).reason;
const readModels = (...ids: readonly string[]) =>
  Promise.all(ids.map((id) => asOlga('GET', `/process-definitions/${keys[id]}/xml`)));
const search = async (kind: string) => denyIfNone((await asOlga('POST', `/${kind}/search`, {})).items.length);
const open = (page: string) => asOlga('GET', '/grevy/health', undefined, { 'grevy-page': page });
const migration = () => ({ targetProcessDefinitionKey: keys.other, mappingInstructions: [] });

async function startWithIncident(): Promise<string> {
  const key = await start();
  await asRoot('POST', `/jobs/${(await waitingOf(key, 'JOB')).jobKey}/failure`, { retries: 0 });
  return key;
}

async function startBatch(name: string, processInstanceKey: string, plan = {}): Promise<void> {
  const filter = { processInstanceKey };
  denyIfNone((await asOlga('POST', `/grevy/process-instances/${name}/count`, { filter })).count);
  await asOlga('POST', `/process-instances/${name}`, { filter, ...plan });
}

/** Screens that only combine the parts below. */
type Combined = 'openProcess' | 'openMessages' | 'openDecisions' | 'openOperations';

const ACTIONS: Record<Exclude<keyof typeof NEEDS, Combined>, [Needs, () => Promise<unknown>]> = {
  deploy: [
    NEEDS.deploy(),
    async () => denyIfNone(Number((await deployed(api, modelOf('new'), 'new.bpmn', OLGA)).ok)),
  ],
  startInstance: [
    NEEDS.startInstance('order'),
    () => asOlga('POST', '/process-instances', { processDefinitionKey: keys.order }),
  ],
  repairInstance: [
    NEEDS.repairInstance('order'),
    async () => {
      const key = await startWithIncident();
      const { incidentKey, jobKey } = await firstOf('incidents', key);
      await asOlga('PUT', `/element-instances/${key}/variables`, { variables: { total: 1 } });
      await asOlga('PATCH', `/jobs/${jobKey}`, { changeset: { retries: 1 } });
      await asOlga('POST', `/incidents/${incidentKey}/resolution`, {});
    },
  ],
  updateInstance: [
    NEEDS.updateInstance('order'),
    async () => {
      const key = await start();
      await asOlga('POST', `/jobs/${(await waitingOf(key, 'JOB')).jobKey}/completion`, {});
      await asOlga('POST', `/grevy/timers/${(await waitingOf(key, 'TIMER')).timerKey}/firing`, {});
      await asOlga('POST', '/signals/broadcast', { signalName: 'counted' });
    },
  ],
  cancelInstance: [
    NEEDS.cancelInstance('order'),
    async () => asOlga('POST', `/process-instances/${await start()}/cancellation`, {}),
  ],
  moveTokens: [
    NEEDS.moveTokens('order'),
    async () => {
      await readModels('order');
      const sourceElementInstruction = { sourceType: 'byId', sourceElementId: 'work' };
      const path = `/grevy/process-instances/${await start()}/modification`;
      const moveInstructions = [{ sourceElementInstruction, targetElementId: 'later' }];
      const { conflicts } = await asOlga('POST', `${path}-dry-run`, { moveInstructions });
      await asOlga('POST', path, { moveInstructions, acceptedConflictIds: conflicts.map(({ id }) => id) });
    },
  ],
  migrateInstance: [
    NEEDS.migrateInstance('order', 'other'),
    async () => {
      await readModels('order', 'other');
      await asOlga('POST', `/grevy/process-instances/${await start()}/migration`, migration());
    },
  ],
  completeTask: [
    NEEDS.completeTask('order', TASK),
    async () => {
      const { userTaskKey } = await firstOf('user-tasks', await start());
      await asOlga('GET', `/user-tasks/${userTaskKey}`);
      await asOlga('POST', `/user-tasks/${userTaskKey}/completion`, {});
    },
  ],
  publishMessage: [
    NEEDS.publishMessage('paid'),
    () => asOlga('POST', '/messages/publication', { name: 'paid', correlationKey: 'none' }),
  ],
  batchRetry: [
    NEEDS.batchRetry('order'),
    async () => startBatch('incident-resolution', await startWithIncident()),
  ],
  batchCancel: [NEEDS.batchCancel('order'), async () => startBatch('cancellation', await start())],
  batchMove: [
    NEEDS.batchMove('order'),
    async () => {
      await readModels('order');
      const moveInstructions = [{ sourceElementId: 'work', targetElementId: 'later' }];
      await startBatch('modification', await start(), { moveInstructions });
    },
  ],
  batchMigrate: [
    NEEDS.batchMigrate('order', 'other'),
    async () => {
      await readModels('order', 'other');
      const body = { filter: { processInstanceKey: await start() }, ...migration() };
      denyIfNone((await asOlga('POST', '/grevy/process-instances/migration-dry-run', body)).migratable);
      await asOlga('POST', '/grevy/process-instances/migration', body);
    },
  ],
  batchDelete: [
    NEEDS.batchDelete('order'),
    async () => {
      const key = await start();
      await asRoot('POST', `/process-instances/${key}/cancellation`, {});
      await startBatch('deletion', key);
    },
  ],
  controlBatch: [
    NEEDS.controlBatch(),
    // The permission is checked before the operation is looked for.
    async () => {
      const { status } = await send(api, 'POST', '/batch-operations/1/suspension', {
        headers: OLGA,
        body: {},
      });
      if (status === 403) throw new Denied();
      expect(status).toBe(404);
    },
  ],
  readDefinition: [NEEDS.readDefinition('order'), () => readModels('order')],
  readInstances: [NEEDS.readInstances('order'), () => search('process-instances')],
  readBatches: [NEEDS.readBatches(), () => search('batch-operations')],
  readPublishedMessages: [
    NEEDS.readPublishedMessages(),
    async () => denyIfNone((await asOlga('POST', '/grevy/messages/search', {})).messages.length),
  ],
  readRules: [
    NEEDS.readRules('discount'),
    async () => {
      await search('decision-definitions');
      await asOlga('GET', `/decision-definitions/${keys.rules}/xml`);
    },
  ],
  readEvaluations: [NEEDS.readEvaluations('discount'), () => search('decision-instances')],
  readAuditLog: [
    NEEDS.readAuditLog(),
    async () => denyIfNone((await asOlga('GET', '/grevy/audit-groups')).items.length),
  ],
  readCluster: [
    NEEDS.readCluster(),
    () => Promise.all([asOlga('GET', '/grevy/cluster'), asOlga('GET', '/grevy/backups')]),
  ],
  openTasklist: [NEEDS.openTasklist(), () => open('tasklist')],
  openAdmin: [NEEDS.openAdmin(), () => open('admin')],
};

/** With everything that is needed, with each alternative in its place, and without each permission. */
function grantsToTry(needs: Needs): readonly (readonly Need[])[] {
  const choices = needs.flatMap((need) => ('role' in need ? [] : ['anyOf' in need ? need.anyOf : [need]]));
  const usual = choices.map(([first]) => first);
  return [
    usual,
    ...choices.flatMap(([, ...others], index) => others.map((other) => usual.with(index, other))),
    ...usual.map((_, index) => usual.toSpliced(index, 1)),
  ];
}

async function grantOnly(grants: readonly Need[]): Promise<void> {
  const { items } = await asRoot('POST', '/authorizations/search', { filter: { ownerId: 'olga' } });
  for (const { authorizationKey } of items) await asRoot('DELETE', `/authorizations/${authorizationKey}`);
  const bodies = new Map<string, { permissionTypes: string[] }>();
  for (const [resourceType, permission, resourceId = '*'] of grants) {
    const resource =
      resourceType === 'USER_TASK' ? { resourcePropertyName: 'candidateUsers' } : { resourceId };
    const name = `${resourceType} ${resourceId}`;
    const permissionTypes = [...(bodies.get(name)?.permissionTypes ?? []), permission];
    bodies.set(name, { ownerType: 'USER', ownerId: 'olga', resourceType, ...resource, permissionTypes });
  }
  for (const body of bodies.values()) await asRoot('POST', '/authorizations', body);
}

const isAccepted = (perform: () => Promise<unknown>) =>
  perform().then(
    () => true,
    (error) => (error instanceof Denied ? false : Promise.reject(error)),
  );

describe('what an action needs', () => {
  beforeAll(async () => {
    api = await startConfiguredApi(
      company.environment({
        [`${INITIAL}_USERS_0_USERNAME`]: 'root',
        [`${INITIAL}_USERS_0_PASSWORD`]: 'secret',
        [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'root',
      }),
    );
    await company.addUser(api, ROOT, { username: 'olga', password: 'secret' });
    for (const id of ['order', 'other']) {
      const { deployments } = await (await deployed(api, modelOf(id), `${id}.bpmn`, ROOT)).json();
      keys[id] = deployments[0].processDefinition.processDefinitionKey;
    }
    await deployed(api, discountDecision('discount'), 'discount.dmn', ROOT);
    const evaluation = { decisionDefinitionId: 'discount', variables: { total: 10 } };
    keys.rules = (await asRoot('POST', '/decision-definitions/evaluation', evaluation)).decisionDefinitionKey;
    // Something for each search to find.
    await asRoot('POST', '/messages/publication', { name: 'paid', correlationKey: 'none' });
    const processInstanceKey = await start();
    const { userTaskKey } = await firstOf('user-tasks', processInstanceKey);
    await asRoot('POST', `/user-tasks/${userTaskKey}/completion`, {});
    await asRoot('POST', '/process-instances/cancellation', { filter: { processInstanceKey } });
  });
  afterAll(() => api.stop());

  it.each(Object.entries(ACTIONS))('%s', async (_name, [needs, perform]) => {
    for (const grants of grantsToTry(needs)) {
      await grantOnly(grants);
      const { user } = await asOlga('GET', '/grevy/health');
      expect(missingPermissionOf(user, needs) === undefined, grants.join('; ')).toBe(
        await isAccepted(perform),
      );
    }
  });

  it('is what the server accepts from the ready role support', async () => {
    await grantOnly([]);
    await asRoot('POST', '/grevy/ready-roles', { role: 'support', ownerType: 'USER', ownerId: 'olga' });
    const { user } = await asOlga('GET', '/grevy/health');
    for (const [name, [needs, perform]] of Object.entries(ACTIONS))
      expect(missingPermissionOf(user, needs) === undefined, name).toBe(await isAccepted(perform));
  });
});
