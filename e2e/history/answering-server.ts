// A server in this process that answers questions, with a client.
import { GrevyClient } from '@grevy/client';
import type { EntityKind, Filter, PublicReadModel, Row } from '@grevy/read-model';
import { expect } from 'vitest';
import { startServer, type Server, type ServerOptions } from '../../packages/grevy/dist/index.js';
import { deployWork } from '@grevy/test-support/clients/work-process';

const quiet = () => undefined;
const silentLog = { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: quiet };

export class AnsweringServer {
  readonly client: GrevyClient;
  readonly readModel: PublicReadModel;

  private constructor(private readonly server: Server) {
    const { host, port } = server.gatewayAddress;
    this.client = new GrevyClient({ address: `${host}:${port}`, environment: {} });
    if (server.readModel === undefined) throw new Error('Expected the server to have a read model');
    this.readModel = server.readModel;
  }

  static async start(
    dataDirectory: string | undefined,
    options: Partial<ServerOptions> = {},
  ): Promise<AnsweringServer> {
    const server = await startServer({
      host: '127.0.0.1',
      port: 0,
      managementPort: 0,
      dataDirectory,
      recordsFile: undefined,
      readModel: { retention: { afterEndMs: null, ofProcess: {} } },
      logger: silentLog,
      ...options,
    });
    return new AnsweringServer(server);
  }

  /** Rows that the filter lets through, as soon as there are as many as expected. */
  async rows(kind: EntityKind, filter: Filter, count: number): Promise<readonly Row[]> {
    let rows: readonly Row[] = [];
    await expect
      .poll(async () => {
        const page = { kind: 'offset', from: 0, limit: 100 } as const;
        ({ items: rows } = await this.readModel.search(kind, {
          filter,
          sort: [],
          page,
          tenantIds: undefined,
        }));
        return rows.length;
      })
      .toBe(count);
    return rows;
  }

  /** An instance whose only job has failed for good. */
  async failInstance(processId: string): Promise<string> {
    await deployWork(this.client, processId);
    const { processInstanceKey } = await this.client.createProcessInstance({ bpmnProcessId: processId });
    const request = {
      type: processId,
      worker: 'w',
      timeout: 60_000,
      maxJobsToActivate: 1,
      requestTimeout: 20_000,
    };
    for await (const { jobs } of this.client.activateJobs(request)) {
      for (const { key } of jobs) {
        await this.client.failJob({ jobKey: key, retries: 0, errorMessage: 'no connection' });
      }
    }
    return processInstanceKey;
  }

  async stop(): Promise<void> {
    await this.client.close();
    await this.server.stop();
  }
}
