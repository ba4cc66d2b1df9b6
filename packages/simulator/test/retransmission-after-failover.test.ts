// A command between partitions that was lost with a leader goes to the next leader at once, whatever its backoff.
// @module-tag long
import { GrevyClient, inProcess } from '@grevy/client';
import { clusteredGateway } from '@grevy/cluster';
import { openGateway } from '@grevy/gateway';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { oneTask } from '../src/simulated-broadcaster.js';
import { SimulatedBrokers } from '../src/simulated-brokers.js';
import { SimulatedNetwork } from '../src/simulated-channel.js';
import { SimulatedProcess } from '../src/simulated-process.js';

const QUIET = { error: () => undefined, warn: () => undefined, info: () => undefined };

test.each([0, 500, 1000])(
  'a deployment that is sent %i ms after a leader has frozen gets its response right after the failover',
  async (delayMs) => {
    const runtime = new VirtualRuntime({ seed: 1, startMs: 1_700_000_000_000 });
    const network = new SimulatedNetwork(runtime);
    const errors = [];
    const brokers = new SimulatedBrokers({ brokers: 3, partitions: 3 }, runtime, network, (error) =>
      errors.push(error),
    );
    const process = new SimulatedProcess(runtime);
    const channel = network.connect(process);
    const { bus } = clusteredGateway({ member: 'gateway', channel, runtime: process, logger: QUIET });
    const transport = inProcess(openGateway({ bus, runtime: process }), process);
    const client = new GrevyClient({ transport, runtime: process, environment: {} });
    const leadersOf = (partitionId) => [0, 1, 2].filter((nodeId) => brokers.leads(nodeId, partitionId));

    async function waitAfterFailover() {
      await process.sleep(8000);
      const [frozen] = leadersOf(2);
      expect(leadersOf(1)).not.toContain(frozen);
      brokers.processes[frozen].hang();
      await process.sleep(delayMs);
      const resources = [{ name: 'order.bpmn', content: oneTask('order', 'pay') }];
      const deployed = client.deployResource({ resources });
      while (leadersOf(2).every((nodeId) => nodeId === frozen)) await process.sleep(10);
      const failoverMs = runtime.monotonicMs();
      await deployed;
      return runtime.monotonicMs() - failoverMs;
    }

    // This is simulated time. The shortest backoff is a second.
    expect(await drive(runtime, waitAfterFailover(), 60_000)).toBeLessThan(100);
    expect(errors).toEqual([]);
  },
);
