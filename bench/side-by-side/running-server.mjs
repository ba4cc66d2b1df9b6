// The processes of one product with their data directory, and what they have used.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as openDatabase } from '../../packages/read-model/dist/storage/sqlite.js';
import { childrenOf, contextSwitchesOf, cpuMsOf, rssMbOf, writtenKbOf } from '../harness/process-usage.mjs';
import { withoutScrubs } from '../harness/without-scrubs.mjs';

/** A server is quiet when each of its programs uses less than a tenth of a core for this long. */
const QUIET_MS = 300;
const QUIET_SHARE = 0.1;
const MAX_BUSY_MS = 30_000;
/** A scrape costs the server CPU time, too. */
const SCRAPE_PERIOD_MS = 1_500;
const MAX_START_MS = 120_000;
const CONNECT_PERIOD_MS = 5;

const sum = (values) => values.reduce((total, value) => total + value, 0);

const pidsOf = ({ child }) =>
  child.exitCode === null && child.signalCode === null ? [child.pid, ...childrenOf(child.pid)] : [];

function accepts(port) {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

export class RunningServer {
  directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));
  #programs = [];

  /**
   * @param ports `restPort`, and `grpcPort` if there is one
   * @param managementPorts of all brokers, if the product is Grevy
   */
  constructor(ports, managementPorts = []) {
    Object.assign(this, ports, { managementPorts });
  }

  /** The program gets none of this shell's settings. */
  run(program, args, variables) {
    const env = { PATH: process.env.PATH, HOME: this.directory, ...variables };
    this.startedAt ??= performance.now();
    const child = spawn(program, args, { cwd: this.directory, env, stdio: ['ignore', 'ignore', 'inherit'] });
    this.#programs.push({ child, exited: once(child, 'exit') });
  }

  get cpuMs() {
    return sum(this.#pids.map(cpuMsOf));
  }

  get rssMb() {
    return sum(this.#pids.map(rssMbOf));
  }

  /** The counters of all its processes since their start. */
  get usage() {
    const pids = this.#pids;
    return {
      cpuMs: sum(pids.map(cpuMsOf)),
      ...(this.#programs.length > 1 && this.#usageOfBrokers),
      writtenKb: sum(pids.map(writtenKbOf)),
      contextSwitches: sum(pids.map(contextSwitchesOf)),
    };
  }

  /** The growth of the counters, divided by `units`. */
  usageSince(before, units) {
    return Object.fromEntries(
      Object.entries(this.usage).map(([name, value]) => [name, (value - before[name]) / units]),
    );
  }

  /** What the leaders have appended to the logs since their start, without the headers of batches. */
  async logKb() {
    if (this.managementPorts.length === 0) return undefined;
    return (await this.#sumOfMetric('zeebe_sequencer_batch_length_bytes_sum')) * 1.024;
  }

  /** The size of one broker's history. The pages are counted, because the newest ones are still in the write-ahead log. */
  historyKb() {
    if (this.managementPorts.length === 0) return undefined;
    return (
      this.#sumOfHistory(
        0,
        'SELECT page_count * page_size AS value FROM pragma_page_count, pragma_page_size',
      ) / 1_000
    );
  }

  /** The ended instances in the history of each broker. A search would reach only one replica. */
  endedInstances() {
    const sql = 'SELECT count(endedMs) AS value FROM processInstances';
    return this.managementPorts.map((_, nodeId) => this.#sumOfHistory(nodeId, sql));
  }

  /** The appends of all leaders since their start. */
  async appends() {
    if (this.managementPorts.length === 0) return undefined;
    return this.#sumOfMetric('atomix_journal_append_rate_total');
  }

  /** The REST port is the last one that a server opens. */
  whenListening() {
    return this.startedWhen(() => accepts(this.restPort), CONNECT_PERIOD_MS);
  }

  /** Waits until `isReady` resolves to true. */
  async startedWhen(isReady, periodMs) {
    while (!(await isReady())) {
      if (this.#pids.length === 0) throw new Error('The server has ended');
      if (performance.now() - this.startedAt > MAX_START_MS) {
        throw new Error(`The server has not started within ${MAX_START_MS / 1_000} s`);
      }
      await sleep(periodMs);
    }
  }

  /** Waits for the work that follows the responses, such as writing the history on every replica. */
  async whenSettled() {
    await this.whenQuiet();
    await this.whenHistoryIsWritten();
  }

  async whenHistoryIsWritten() {
    while ((await this.#sumOfMetric('grevy_read_model_lag_records')) > 0) await sleep(SCRAPE_PERIOD_MS);
  }

  async whenQuiet() {
    for (let waitedMs = 0; waitedMs < MAX_BUSY_MS; waitedMs += QUIET_MS) {
      const before = this.cpuMs;
      await sleep(QUIET_MS);
      if (this.cpuMs - before < QUIET_MS * QUIET_SHARE * this.#programs.length) return;
    }
    throw new Error(`The server is still busy ${MAX_BUSY_MS / 1_000} s after its last request`);
  }

  /** The growth of the counters in each of so many seconds without a request or a scrub. */
  idleUsage(seconds) {
    const addresses = this.managementPorts.map((port) => `127.0.0.1:${port}`);
    return withoutScrubs(addresses, async () => {
      const before = this.usage;
      await sleep(1_000 * seconds);
      return this.usageSince(before, seconds);
    });
  }

  /** Nothing of it is needed again, so it is killed. */
  async stop() {
    for (const pid of this.#pids) process.kill(pid, 'SIGKILL');
    await Promise.all(this.#programs.map(({ exited }) => exited));
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  #sumOfHistory(nodeId, sql) {
    const data = join(this.directory, `data-${nodeId}`);
    const files = readdirSync(data, { recursive: true }).filter((name) => name.endsWith('read-model.db'));
    return files.reduce((sum, file) => {
      const database = openDatabase(join(data, file), true);
      const { value } = database.prepare(sql).get();
      database.close();
      return sum + value;
    }, 0);
  }

  async #sumOfMetric(name) {
    const sumOfBroker = async (port) => {
      const response = await fetch(`http://127.0.0.1:${port}/actuator/prometheus`);
      if (!response.ok) throw new Error(`The metrics respond with ${response.status}`);
      const lines = (await response.text()).split('\n');
      return sum(
        lines.filter((line) => line.startsWith(`${name}{`)).map((line) => Number(line.split(' ').at(-1))),
      );
    };
    return sum(await Promise.all(this.managementPorts.map(sumOfBroker)));
  }

  /** The CPU time of a broker includes its `nats-server`, which runs on the same machine. The written bytes do not. */
  get #usageOfBrokers() {
    const pids = this.#programs.map(pidsOf);
    return {
      ...Object.fromEntries(pids.map((each, nodeId) => [`cpuMsOfBroker${nodeId}`, sum(each.map(cpuMsOf))])),
      writtenKbOfBrokers: sum(pids.flatMap((each) => each.slice(0, 1)).map(writtenKbOf)),
    };
  }

  get #pids() {
    return this.#programs.flatMap(pidsOf);
  }
}
