// The operations that look for something rare in a long history: a small tenant, a rare decision, and one of a clerk's many tasks.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FIRST_SEARCH_DEPTHS } from '@grevy/api/search';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { PASSWORD, startInstallation } from './installation.mjs';

const WITH_TENANTS = { CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true' };
const [TENANT, USER, DECISION] = ['small', 'tia', 'goodwill'];

const RARE_DECISION = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rare" name="Rare" namespace="rare">
  <decision id="${DECISION}" name="Goodwill"><literalExpression><text>50</text></literalExpression></decision>
</definitions>`;

/** Adds a small tenant with an operator of its own, and evaluates a rare decision once in each tenant. */
export async function addRareThings({ data, services }) {
  const open = await startInstallation({ data, services });
  await open.request('admin', '/tenants', { tenantId: TENANT, name: 'A small tenant' });
  await open.request('admin', '/users', { username: USER, password: PASSWORD });
  await open.request('admin', '/grevy/ready-roles', { role: 'operator', ownerType: 'USER', ownerId: USER });
  for (const username of ['admin', USER]) await open.put('admin', `/tenants/${TENANT}/users/${username}`);
  for (const username of ['application', 'connectors', 'oli', 'sam', 'sen'])
    await open.put('admin', `/tenants/<default>/users/${username}`);
  await open.stop();

  const installation = await startInstallation({ data, services, env: WITH_TENANTS });
  const file = join(temporaryDirectory(), 'rare.dmn');
  writeFileSync(file, RARE_DECISION);
  for (const tenantId of [TENANT, '<default>']) {
    await installation.command('admin', ['deploy', file, '--tenant', tenantId]);
    await installation.request('admin', '/decision-definitions/evaluation', {
      decisionDefinitionId: DECISION,
      tenantId,
    });
  }
  await installation.stop();
}

/** A history for a test is shorter than the first step of a search, so the test scales the steps down with `depthShare`. */
export const firstDepth = (kind, { depthShare = 1 } = {}) =>
  Math.ceil(FIRST_SEARCH_DEPTHS[kind] * depthShare);

/** The depth of `grevy audit` follows its limit, which is 100 by default. */
export const auditArguments = ({ depthShare = 1 }) => [
  'audit',
  '--limit',
  String(Math.ceil(100 * depthShare)),
];

const decisionsPage = (username, filter) => ({
  env: WITH_TENANTS,
  perform: (installation, samples) =>
    installation.request(
      username,
      `/decision-instances/search?searchDepth=${firstDepth('decisions', samples)}`,
      { filter, sort: [{ field: 'evaluationDate', order: 'DESC' }], page: { limit: 100 } },
      { 'grevy-page': 'operate' },
    ),
});

export const RARE_THINGS = {
  'Task list: search in Completed': {
    perform: (installation, samples) =>
      installation.request('sen', `/grevy/inbox/search?searchDepth=${firstDepth('doneTasks', samples)}`, {
        username: 'sen',
        view: 'done',
        search: samples.claimNo,
      }),
  },
  'Monitor: a rare decision': decisionsPage('oli', { decisionDefinitionId: DECISION }),
  'Monitor: the decisions of a small tenant': decisionsPage(USER, {}),
  'grevy audit of a small tenant': {
    env: WITH_TENANTS,
    perform: (installation, samples) => installation.command(USER, auditArguments(samples)),
  },
};
