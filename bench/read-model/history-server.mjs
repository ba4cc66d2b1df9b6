// The REST API and the monitor over a generated history, in this process. No engine runs, and nothing is added to the history.
import { fileURLToPath } from 'node:url';
import { SILENT, startGateway } from '../../packages/gateway/dist/index.js';
import { startReadModel } from '../../packages/read-model/dist/index.js';
import { startRestApi } from '../../packages/rest/dist/index.js';
import { SYSTEM_RUNTIME as runtime } from '../../packages/runtime/dist/index.js';
import { listProblems } from '../../packages/server/dist/problems/list-problems.js';
import { AnsweringBus } from '../gateway/answering-bus.mjs';
import { HEALTHY_SERVER } from './healthy-server.mjs';

/** A request that has failed would be measured as a fast one. */
function fail(fields, message) {
  console.error(message, fields);
  process.exitCode = 1;
}

/** @param directory has the `read-model.db` */
export async function serveHistory(directory) {
  const history = await startReadModel({ directory, runtime });
  const bus = new AnsweringBus();
  const gateway = await startGateway({ bus, host: '127.0.0.1', port: 0 });
  const api = await startRestApi({
    host: '127.0.0.1',
    port: 0,
    mayUseOtherPort: false,
    isReadOnly: true,
    hostNames: [],
    pagesDirectory: fileURLToPath(new URL('../../packages/grevy/dist/monitor', import.meta.url)),
    readModel: history.readModel,
    listProblems: (readModel, access) =>
      listProblems({ ...HEALTHY_SERVER, readModel, clock: runtime }, access),
    gateway: gateway.services,
    runtime,
    logger: { ...SILENT, warn: console.error, error: fail },
    server: {
      partitions: async () => [],
      disk: () => undefined,
      brokers: async () => [],
      backups: async () => undefined,
      connectors: { list: async () => [] },
    },
  });
  return {
    url: `http://127.0.0.1:${api.address.port}`,
    async close() {
      await api.close(0);
      await gateway.close(0);
      await history.close();
    },
  };
}
