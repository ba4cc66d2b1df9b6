/** The gateway's metrics, under the names that a Zeebe dashboard reads (spec 15 §12.4). */
import {
  statusName,
  type GatewayLoad,
  type GatewayObserver,
  type ObservedCall,
  type StatusCode,
  type UnsentReason,
} from '@grevy/gateway';
import { TalliedCounter, TalliedHistogram, type Tally } from '@grevy/management';
import type { Bus } from '@grevy/protocol';
import { Histogram, type Registry } from '@prometheus-io/client';
import { registerScrapedMetrics, type Sample } from './scraped-metrics.js';

const CALL_BUCKETS = [0.001, 0.005, 0.01, 0.05, 0.075, 0.1, 0.25, 0.5, 1, 2, 5, 10];
const COMMAND_BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10];
const CALL_LABELS = ['grpc_type', 'grpc_service', 'grpc_method'] as const;

type Failure = Parameters<GatewayObserver['commandEnded']>[3];

/** The counters that every call of one method updates. A series is not shown until it has been incremented. */
interface TalliesOfMethod {
  readonly labelValues: readonly string[];
  readonly started: Tally;
  readonly received: Tally;
  sent: Tally | undefined;
  readonly handled: Map<StatusCode, Tally>;
}

export class GatewayMetrics implements GatewayObserver {
  readonly #methods = new WeakMap<ObservedCall, TalliesOfMethod>();
  readonly #started: TalliedCounter;
  readonly #handled: TalliedCounter;
  readonly #latency: TalliedHistogram;
  readonly #received: TalliedCounter;
  readonly #sent: TalliedCounter;
  readonly #commands: TalliedCounter;
  readonly #failed: TalliedCounter;
  readonly #refusals: TalliedCounter;
  readonly #pushes: TalliedCounter;
  readonly #streamClients: Histogram<string>;
  readonly #commandLatency: TalliedHistogram;

  constructor(registry: Registry) {
    const registers = [registry];
    const counter = (name: string, help: string, labelNames: readonly string[] = CALL_LABELS) =>
      new TalliedCounter({ name, help, labelNames, registers });
    this.#started = counter('grpc_server_started_total', 'Number of calls that have started');
    this.#received = counter('grpc_server_msg_received_total', 'Number of messages received from clients');
    this.#sent = counter('grpc_server_msg_sent_total', 'Number of messages sent to clients');
    this.#handled = counter('grpc_server_handled_total', 'Number of calls that have ended, by status', [
      ...CALL_LABELS,
      'code',
      'grpc_code',
    ]);
    this.#latency = new TalliedHistogram({
      name: 'grpc_server_handled_latency_seconds',
      help: 'Seconds that calls take',
      labelNames: CALL_LABELS,
      buckets: CALL_BUCKETS,
      registers,
    });
    this.#commands = counter(
      'zeebe_gateway_total_requests_total',
      'Number of commands sent to partitions, excluding those rejected by back-pressure',
      ['partition', 'requestType'],
    );
    this.#failed = counter(
      'zeebe_gateway_failed_requests_total',
      'Number of commands that were not accepted, by the reason',
      ['partition', 'requestType', 'error'],
    );
    this.#refusals = counter(
      'grevy_denied_changes_total',
      'Number of changes denied for lack of a permission, a role or a tenant, by whether each got an audit entry',
      ['audit'],
    );
    for (const audit of ['recorded', 'omitted']) this.#refusals.inc([audit], 0);
    this.#pushes = counter(
      'zeebe_gateway_job_stream_push_total',
      'Number of jobs pushed to the gateway, by whether a client took them',
      ['status'],
    );
    for (const status of ['success', 'failure']) this.#pushes.inc([status], 0);
    this.#streamClients = new Histogram({
      name: 'zeebe_gateway_job_stream_aggregated_stream_clients',
      help: 'Clients that share a job stream, whenever one joins or leaves',
      buckets: COMMAND_BUCKETS,
      registers,
    });
    this.#commandLatency = new TalliedHistogram({
      name: 'zeebe_gateway_request_latency',
      help: 'Seconds from a command to the response of its partition',
      labelNames: ['partition', 'requestType'],
      buckets: COMMAND_BUCKETS,
      registers,
    });
  }

  callStarted(call: ObservedCall): void {
    const { started, received } = this.#talliesOf(call);
    started.pending += 1;
    received.pending += 1;
  }

  messageSent(call: ObservedCall): void {
    const tallies = this.#talliesOf(call);
    tallies.sent ??= this.#sent.series(tallies.labelValues);
    tallies.sent.pending += 1;
  }

  callEnded(call: ObservedCall, code: StatusCode, durationMs: number): void {
    const { labelValues, handled } = this.#talliesOf(call);
    let tally = handled.get(code);
    if (tally === undefined) {
      const name = statusName(code);
      handled.set(code, (tally = this.#handled.series([...labelValues, name, name])));
    }
    tally.pending += 1;
    this.#latency.observe(labelValues, durationMs / 1_000);
  }

  commandEnded(partitionId: number, requestType: string, durationMs: number, failure: Failure): void {
    if (failure === 'RESOURCE_EXHAUSTED') return;
    const values = [String(partitionId), requestType];
    this.#commands.inc(values);
    this.#commandLatency.observe(values, durationMs / 1_000);
    if (failure === undefined) return;
    const isConnectionLost = failure === 'NOT_SENT' || failure === 'OUTCOME_UNKNOWN';
    this.#failed.inc([...values, isConnectionLost ? 'UNKNOWN' : failure]);
  }

  commandNotSent(partitionId: number, requestType: string, reason: UnsentReason): void {
    const partition = String(partitionId);
    this.#commands.inc([partition, requestType]);
    this.#failed.inc([partition, requestType, reason]);
  }

  changeRefused(isAudited: boolean): void {
    this.#refusals.inc([isAudited ? 'recorded' : 'omitted']);
  }

  jobPushed(taken: boolean): void {
    this.#pushes.inc([taken ? 'success' : 'failure']);
  }

  jobStreamChanged(clients: number): void {
    this.#streamClients.observe(clients);
  }

  #talliesOf(call: ObservedCall): TalliesOfMethod {
    let tallies = this.#methods.get(call);
    if (tallies === undefined) {
      const labelValues = [call.type, call.service, call.method];
      const started = this.#started.series(labelValues);
      const received = this.#received.series(labelValues);
      tallies = { labelValues, started, received, sent: undefined, handled: new Map() };
      this.#methods.set(call, tallies);
    }
    return tallies;
  }
}

/** Registers the gauges of waiting polls and job streams, which are read at each scrape. */
export function registerGatewayLoad(registry: Registry, load: GatewayLoad): void {
  registerScrapedMetrics(registry, () => load, [
    {
      name: 'zeebe_long_polling_queued_current',
      help: 'Requests that wait for jobs',
      labelNames: ['type'],
      read: () => Array.from(load.waitingPollsByType(), ([type, count]) => [{ type }, count]),
    },
    {
      name: 'zeebe_gateway_job_stream_clients',
      help: 'Clients that stream jobs',
      read: () => load.openJobStreams,
    },
    {
      name: 'zeebe_gateway_job_stream_streams',
      help: 'Job streams; clients with identical requests share one',
      read: () => load.sharedJobStreams,
    },
  ]);
}

/** Registers the metrics of the known brokers and leaders. All gateways of a server know the same topology. */
export function registerTopology(registry: Registry, bus: Bus): void {
  registerScrapedMetrics(registry, () => bus.topology()?.brokers ?? [], [
    {
      name: 'zeebe_gateway_job_stream_servers',
      help: 'Brokers that the gateway streams jobs from',
      read: (brokers) => brokers.length,
    },
    {
      name: 'zeebe_gateway_topology_partition_roles',
      help: 'Role of each broker in each partition: 3 leads, 0 follows',
      labelNames: ['partition', 'broker'],
      read: (brokers) =>
        brokers.flatMap(({ nodeId, partitions }) =>
          partitions.map(({ partitionId, leader }): Sample => [
            { partition: String(partitionId), broker: String(nodeId) },
            leader ? 3 : 0,
          ]),
        ),
    },
  ]);
}
