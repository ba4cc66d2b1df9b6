/** An export reads a server only while that server stays on hold, and names what it could not read. */
import { IMPORT_PATHS } from '@grevy/api';
import { SECURITY_PATH } from '@grevy/api/identity';
import { keyToText, makeKey } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { bundleInMemory, readWhole } from '../../src/index.js';
import { exportServer, liftHold } from '../../src/target/export-server.js';
import { ServerError } from '../../src/target/server-connection.js';
import { contentOf } from '../readers/readings.js';
import { statusOf } from './small-import.js';

const RUNNING = { hold: null, bundleId: null, unfinishedBatchOperations: 0, position: 1, highestKey: '' };
const HELD = { ...RUNNING, hold: 'EXPORT', position: 9 };
const IMPORTED = { ...RUNNING, hold: 'IMPORT', bundleId: 'bundle' };
const HIGHEST_KEY = makeKey(2, 7);

/**
 * A server with two partitions, each of which has one instance and one start lock.
 * @param responses by path. A list is the result of a search, and an error is thrown.
 */
function serverWith({ before = RUNNING, after = HELD, holds = ['then', 'then'], responses = {} }) {
  const commands: string[] = [];
  const respond = (path: string, otherwise: object) => {
    const response = responses[path.split('?')[0]] ?? otherwise;
    if (response instanceof Error) throw response;
    return response;
  };
  const status = (partition: object) =>
    statusOf(
      { ...partition, unfinishedBatchOperations: 0 },
      { ...partition, highestKey: keyToText(HIGHEST_KEY) },
    );
  async function json(method: string, path: string, body) {
    if (path === IMPORT_PATHS.state) return pageOf(body);
    if (method === 'POST') {
      commands.push(path);
      return status(after);
    }
    if (path === IMPORT_PATHS.status) return status(before);
    return path === IMPORT_PATHS.hold ? { since: holds.shift() } : respond(path, { items: [] });
  }
  return { commands, json, search: async (path: string) => respond(path, []) };
}

function pageOf({ section, partitionId = 1 }) {
  const rootKey = keyToText(makeKey(partitionId, 1));
  const entries = {
    RESOURCES: [
      { type: 'DELETED_VERSION', resourceType: 'FORM', id: 'f', tenantId: '<default>', version: 1 },
    ],
    MESSAGES: [{ type: 'START_LOCK', processInstanceKey: rootKey, bpmnProcessId: 'p', correlationKey: 'k' }],
  };
  const hierarchies = [{ rootKey, entries: [], findings: [], isComplete: true }];
  return { entries: entries[section], hierarchies, endCursor: null };
}

it('puts the server on hold, and reads each partition as of that moment', async () => {
  const server = serverWith({});

  const { source, resources, hierarchies, messages } = await contentOf(exportServer(server));

  const rootKeys = [makeKey(1, 1), makeKey(2, 1)];
  expect(server.commands).toEqual([IMPORT_PATHS.hold]);
  expect(resources).toMatchObject([{ type: 'DELETED_VERSION' }]);
  expect(hierarchies.map(({ rootKey }) => rootKey)).toEqual(rootKeys);
  expect(messages.map(({ value }) => value.processInstanceKey)).toEqual(rootKeys);
  expect(source).toEqual({
    reader: 'grevy',
    version: '',
    partitions: [
      { partitionId: 1, lastPosition: 9, highestKey: makeKey(1, 0) },
      { partitionId: 2, lastPosition: 9, highestKey: HIGHEST_KEY },
    ],
    routingPartitionCount: 2,
    findings: [],
  });
});

it('reads a complete import under the hold that it has', async () => {
  const server = serverWith({ before: IMPORTED });

  expect((await contentOf(exportServer(server))).hierarchies).toHaveLength(2);
  expect(server.commands).toEqual([]);
});

it.each([
  ['has an incomplete import', { before: { ...IMPORTED, incompleteHierarchies: 1 } }, []],
  ['batch operation has not ended', { before: { ...RUNNING, unfinishedBatchOperations: 1 } }, []],
  [
    'batch operation has not ended',
    { after: { ...HELD, unfinishedBatchOperations: 1 } },
    [IMPORT_PATHS.hold],
  ],
  ['hold was lifted during the export', { holds: ['then', 'later'] }, [IMPORT_PATHS.hold]],
  [
    'Forbidden',
    { responses: { '/cluster-variables/search': new ServerError('Forbidden', 403, 'FORBIDDEN') } },
    [IMPORT_PATHS.hold],
  ],
])('fails with "%s" (%#)', async (message, given, commands) => {
  const server = serverWith(given);

  await expect(contentOf(exportServer(server))).rejects.toThrow(message);
  expect(server.commands).toEqual(commands);
});

it('exports the shared data, except what every server has', async () => {
  const responses = {
    '/roles/search': [{ roleId: 'admin' }, { roleId: 'boss' }],
    '/cluster-variables/search': [{ name: 'limit', value: '1', scope: 'GLOBAL', metadata: {} }],
    '/global-task-listeners/search': [{ id: 'audit' }],
  };

  const bundle = await bundleInMemory(exportServer(serverWith({ responses })));

  expect(await readWhole(bundle, 'identity')).toMatchObject([{ value: { id: 'boss' } }]);
  expect(await readWhole(bundle, 'clusterVariables')).toMatchObject([{ name: 'limit', value: '1' }]);
  expect(await readWhole(bundle, 'globalListeners')).toMatchObject([{ id: 'audit' }]);
});

const tenants = (checksTenants: boolean, ...own: string[]) => ({
  [SECURITY_PATH]: { checksTenants },
  '/authentication/me': { tenants: own.map((tenantId) => ({ tenantId })) },
  '/tenants/search': ['<default>', 'north', 'south'].map((tenantId) => ({ tenantId })),
  '/groups/search': [{ groupId: 'staff' }],
});

it.each([
  [tenants(true, 'north'), [['hidden-tenants', 'of the tenants south could not be read']]],
  [tenants(true, 'north', 'south'), []],
  [tenants(false), []],
  [
    { '/cluster-variables/search': new ServerError(errorMessageOf('NO_READ_MODEL'), 403, 'FORBIDDEN') },
    [['unread-settings', 'could not be read: This request needs secondary storage']],
  ],
  [
    {
      '/grevy/schedules': {
        items: [{ paused: true, tenantId: '<default>', processDefinitionId: 'p', elementId: 'e' }],
      },
    },
    [['paused-schedules', "'p/e'"]],
  ],
])('names what the bundle lacks (%#)', async (responses, findings) => {
  const { source } = await contentOf(exportServer(serverWith({ responses })));

  expect(source.findings).toMatchObject(
    findings.map(([kind, text]) => ({ kind, verdict: 'derived', reason: expect.stringContaining(text) })),
  );
});

it.each([
  [HELD, [IMPORT_PATHS.lift]],
  [IMPORTED, []],
  [RUNNING, []],
])('lifts only the hold of an export (%#)', async (before, commands) => {
  const server = serverWith({ before });

  expect([await liftHold(server), server.commands]).toEqual([commands.length > 0, commands]);
});
