// Initial identity data is stored whole, also if it or its events exceed the size of a message.
import { join } from 'node:path';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { send } from '@grevy/test-support/rest/rest-calls';
import { expect, it } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';
import { startServer } from '../src/start-server.js';

const GROUPS = Array.from({ length: 300 }, (_, index) => ({
  groupId: `g${index}`,
  description: 'x'.repeat(300),
}));
const ignore = () => undefined;
const logger = { trace: ignore, debug: ignore, info: ignore, warn: ignore, error: ignore };

it(
  'stores all entries, and restores deleted ones from every part once',
  { tags: 'long' },
  async () => {
    const settings = {
      'zeebe.broker.network.maxMessageSize': '64KB',
      'camunda.security.authentication.unprotectedApi': true,
      'camunda.security.initialization.groups': GROUPS,
    };
    const directory = directoryWith({ 'settings.yaml': JSON.stringify(settings) });
    /** Starts a server, counts its groups, and deletes the first and the last. */
    const countAndDelete = async (token: string) => {
      const { server: options } = loadConfiguration({
        file: join(directory, 'settings.yaml'),
        environment: { GREVY_SECURITY_RESTOREINITIALDATA: token },
        flags: {
          '--data': join(directory, 'data'),
          '--host': '127.0.0.1',
          '--port': '0',
          '--rest-port': '0',
          '--management-port': '0',
          '--no-monitor': 'false',
        },
      });
      const server = await startServer({ ...options, logger });
      try {
        const api = { restAddress: `127.0.0.1:${server.restAddress.port}` };
        const { body } = await send(api, 'POST', '/groups/search');
        for (const id of ['g0', 'g299']) await send(api, 'DELETE', `/groups/${id}`);
        return body.page.totalItems;
      } finally {
        await server.stop();
      }
    };

    const counts = [];
    for (const token of ['', '', 'monday', 'monday']) counts.push(await countAndDelete(token));

    expect(counts).toEqual([300, 298, 300, 298]);
  },
  60_000,
);
