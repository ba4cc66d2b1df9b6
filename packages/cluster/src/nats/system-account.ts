/** Requests that only the system user may send to NATS, and events that only it receives. */
import type { NatsConnection } from '@nats-io/transport-node';
import { isObject, readAnswer, type JsonObject } from '../jetstream/jetstream-api.js';
import { REQUEST_TIMEOUT_MS, SYSTEM_REQUEST_TIMEOUT_MS } from '../limits.js';
import { subscribeLasting } from './lasting-subscription.js';

export class SystemAccount {
  constructor(private readonly connection: NatsConnection) {}

  /**
   * Sends a request as the system user, and returns the bytes of the response.
   * @throws if no response arrives in time
   */
  async request(subject: string, body: JsonObject): Promise<Uint8Array> {
    const options = { timeout: SYSTEM_REQUEST_TIMEOUT_MS };
    return (await this.connection.request(subject, JSON.stringify(body), options)).data;
  }

  /**
   * Requests a monitoring report from the server that this process is connected to.
   * @throws if the server does not respond in time
   */
  async askOwnServer(
    report: 'HEALTHZ' | 'JSZ' | 'RAFTZ' | 'ROUTEZ' | 'VARZ',
    options: JsonObject = {},
  ): Promise<JsonObject> {
    return reportOf(await this.request(this.#subjectOfOwnServer(report), options));
  }

  /**
   * Requests a monitoring report from the server with the given name.
   * @throws if the server does not respond in time
   */
  async askServer(name: string, report: 'VARZ' | 'JSZ', options: JsonObject = {}): Promise<JsonObject> {
    const filter = { server_name: name, exact_match: true };
    return reportOf(await this.request(`$SYS.REQ.SERVER.PING.${report}`, { ...options, ...filter }));
  }

  /**
   * Makes the server reread its configuration file.
   * @throws if the server rejects the file, or does not respond in time
   */
  async reloadOwnServer(): Promise<void> {
    readAnswer(await this.request(this.#subjectOfOwnServer('RELOAD'), {}));
  }

  /** Requests a monitoring report from all servers, and returns the reports that arrive in time. */
  async askAllServers(report: 'VARZ'): Promise<readonly JsonObject[]> {
    const options = { maxWait: REQUEST_TIMEOUT_MS };
    const reports: unknown[] = [];
    for await (const { data } of await this.connection.requestMany(
      `$SYS.REQ.SERVER.PING.${report}`,
      '{}',
      options,
    )) {
      reports.push(readAnswer(data)['data']);
    }
    return reports.filter(isObject);
  }

  /**
   * Runs the server's health check, which NATS also uses for rolling updates.
   * @returns undefined if the server is healthy
   * @throws if the server does not respond in time
   */
  async healthProblem(): Promise<string | undefined> {
    const { status, error } = await this.askOwnServer('HEALTHZ');
    return status === 'ok' ? undefined : String(error ?? status);
  }

  /**
   * Calls the listener when a process connects to or disconnects from any server of the cluster, and when this server gains or
   * loses the routes to another server. The subscription lasts as long as the connection.
   */
  async onConnectionChange(listener: () => void): Promise<void> {
    // These system events are described at https://docs.nats.io/running-a-nats-service/configuration/sys_accounts
    for (const event of ['CONNECT', 'DISCONNECT'])
      subscribeLasting(this.connection, `$SYS.ACCOUNT.GREVY.${event}`, listener);
    for await (const { type } of this.connection.status()) {
      if (type === 'update' || type === 'reconnect') listener();
    }
  }

  #subjectOfOwnServer(request: string): string {
    const serverId = this.connection.info?.server_id;
    if (serverId === undefined) throw new Error('nats-server is not connected');
    return `$SYS.REQ.SERVER.${serverId}.${request}`;
  }
}

function reportOf(response: Uint8Array): JsonObject {
  const { data } = readAnswer(response);
  if (!isObject(data)) throw new Error('nats-server responded without a report');
  return data;
}
