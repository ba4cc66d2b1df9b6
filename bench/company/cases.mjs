// Deploys the claims application, and fills the installation with random cases.
import { randomInt, randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { randomAmount, randomCustomer } from '../harness/random-values.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { insist, repeat } from '../harness/workload.mjs';
import { UNKNOWN_COUNTRY } from './services.mjs';

const CLAIMS = fileURLToPath(new URL('claims', import.meta.url));
const SERVICES_IN_MODELS = '127.0.0.1:18471';
const IN_FLIGHT = 16;

/** A folder with the files of a release, which differs from the others in the name of one task. */
export function releaseFolder(services, release) {
  const folder = temporaryDirectory();
  for (const name of readdirSync(CLAIMS)) {
    const file = readFileSync(join(CLAIMS, name), 'utf8').replaceAll(SERVICES_IN_MODELS, services);
    writeFileSync(join(folder, name), file.replace('Remind the customer', `Reminder ${release}`));
  }
  return folder;
}

export function randomClaim(country = 'DE', itemCount = randomInt(1, 4)) {
  const { name, city } = randomCustomer();
  const iban = `DE${randomInt(1e10, 1e11)}${randomInt(1e8, 1e9)}`;
  const item = () => ({ description: randomCustomer().name, category: 'furniture', amount: randomAmount() });
  return {
    claimNo: `C-${randomUUID()}`,
    policyNo: `P-${randomInt(1e9)}`,
    customer: { name, email: `${city}@example.com`, iban, country },
    cause: ['water', 'fire', 'burglary', 'storm'][randomInt(4)],
    items: Array.from({ length: itemCount }, item),
  };
}

/** The steps that the application and its people take. */
export function stepsOf(installation) {
  const { application } = installation;
  const request = (...call) => insist(() => installation.request(...call));
  /** A search does not wait for a message that crosses partitions, and under load it does not wait for the history at all. */
  const untilFound = async (username, kind, filter) => {
    for (;;) {
      const [found] = (await request(username, `/${kind}/search`, { filter })).items;
      if (found !== undefined) return found;
      await sleep(500);
    }
  };
  return {
    untilPassed: ({ processInstanceKey }, elementId) =>
      untilFound('admin', 'element-instances', {
        processInstanceKey: String(processInstanceKey),
        elementId,
        state: 'COMPLETED',
      }),

    report: (claim) =>
      request('sam', '/process-instances', {
        processDefinitionId: 'claim',
        variables: claim,
      }),

    /** A requester may not set tags, so only the claims that the application reports have them. */
    reportWithTags: (claim) =>
      request('application', '/process-instances', {
        processDefinitionId: 'claim',
        variables: claim,
        tags: ['portal', 'household', `policy:${claim.policyNo}`],
      }),

    startAt(elementId, claim = randomClaim()) {
      const amount = randomAmount();
      const team = amount > 3_000 ? 'seniors' : 'adjusters';
      const assessed = { amount, payout: amount, team, deductible: 150, receipts: [] };
      const variables = { ...claim, ...assessed, taskContextDisplayName: `Claim of ${claim.customer.name}` };
      const startInstructions = [{ elementId }];
      return insist(() =>
        application.createProcessInstance({ bpmnProcessId: 'claim', variables, startInstructions }),
      );
    },

    async sendReceipts({ claimNo }, more) {
      const scan = { content: randomUUID(), fileName: 'receipt.txt', contentType: 'text/plain' };
      const variables = { receipts: [await application.documents.upload(scan)], ...more };
      const message = { name: 'documents-received', correlationKey: claimNo, timeToLive: 600_000, variables };
      await insist(() => application.publishMessage(message));
    },

    async decide({ processInstanceKey }, decision) {
      const filter = { processInstanceKey: String(processInstanceKey) };
      const { userTaskKey } = await untilFound('sen', 'user-tasks', filter);
      await request('sen', `/user-tasks/${userTaskKey}/assignment`, {
        assignee: 'sen',
        allowOverride: false,
      });
      if (decision)
        await request('sen', `/user-tasks/${userTaskKey}/completion`, { variables: { decision } });
    },

    async correctPayout({ incidentKey, processInstanceKey }) {
      const payout = randomInt(1, 1_000_000);
      await request('oli', `/grevy/incidents/${incidentKey}/correction`, { variables: { payout } });
      await untilFound('admin', 'variables', { processInstanceKey, name: 'payout', value: String(payout) });
    },
  };
}

/**
 * Adds `count` open cases, and one finished case for every 20. Nine of ten begin at the element where they wait, because the whole
 * way takes several times as long.
 */
export async function addCases(installation, count) {
  const { report, startAt, sendReceipts, decide } = stepsOf(installation);
  await repeat(count, IN_FLIGHT, async (index) => {
    if (index % 20 === 1) await decide(await startAt('decide'), 'pay');
    if (index % 10 === 0) {
      const claim = randomClaim();
      await report(claim);
      if (index % 20 === 0) await sendReceipts(claim);
    } else if (index % 50 === 2) await startAt('pay', randomClaim(UNKNOWN_COUNTRY));
    else if (index % 50 === 3) await decide(await startAt('decide'));
    else await startAt(index % 2 === 0 ? 'await-docs' : 'decide');
  });
  await untilJobsAreDone(installation);
}

export async function untilJobsAreDone(installation) {
  const open = { filter: { endTime: { $exists: false }, retries: { $gt: 0 } }, page: { limit: 1 } };
  while ((await installation.request('admin', '/jobs/search', open)).items.length > 0) await sleep(500);
}

/** The keys and values that the operations ask for. */
export async function samplesOf(installation) {
  const search = async (kind, filter, more) =>
    (await installation.request('admin', `/${kind}/search`, { filter, page: { limit: 30 }, ...more })).items;
  const versionKey = async (version) =>
    (await search('process-definitions', { processDefinitionId: 'claim', version }))[0].processDefinitionKey;
  const unassigned = await search('user-tasks', {
    state: 'CREATED',
    candidateGroup: 'adjusters',
    assignee: { $exists: false },
  });
  // Only the cases that were started at their task have a display name from the beginning.
  const [named] = await search('variables', {
    name: 'taskContextDisplayName',
    processInstanceKey: { $in: unassigned.map(({ processInstanceKey }) => processInstanceKey) },
  });
  const task = unassigned.find(({ processInstanceKey }) => processInstanceKey === named.processInstanceKey);
  const valueOf = async (name) =>
    JSON.parse((await search('variables', { processInstanceKey: task.processInstanceKey, name }))[0].value);
  const newest = await search(
    'process-instances',
    { processDefinitionId: 'claim', state: 'ACTIVE' },
    { sort: [{ field: 'startDate', order: 'DESC' }] },
  );
  const requests = await installation.request('sam', '/grevy/requests/search', {});
  return {
    definitionKey: await versionKey(2),
    otherDefinitionKey: await versionKey(1),
    userTaskKey: task.userTaskKey,
    claimNo: await valueOf('claimNo'),
    caseName: await valueOf('taskContextDisplayName'),
    incident: (await search('incidents', { state: 'ACTIVE' }))[0],
    requestKeys: requests.items.map(({ processInstanceKey }) => processInstanceKey),
    newestKeys: newest.map(({ processInstanceKey }) => processInstanceKey),
  };
}
