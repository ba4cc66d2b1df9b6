// Callers that write to every partition without a pause, and note when each write was confirmed.
import { setTimeout as pause } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { deploy } from '../harness/workload.mjs';

const CALLERS_PER_PARTITION = 3;
const PAUSE_MS = 4;
/** Bits of a key below the number of its partition. */
const KEY_BITS = 51n;

export class Probes {
  /** By partition: when confirmed writes began and ended, in ms. */
  writes = new Map();
  failedCalls = 0;
  #isEnding = false;
  #callers = [];
  #openCalls = new Set();

  static async start(address, partitionsCount) {
    const probes = new Probes();
    const client = (probes.client = new GrevyClient({ address, retry: false }));
    await deploy(client);
    const instances = new Map();
    while (instances.size < partitionsCount) {
      const { processInstanceKey } = await client.createProcessInstance({
        bpmnProcessId: 'wait',
        variables: {},
      });
      instances.set(Number(BigInt(processInstanceKey) >> KEY_BITS), processInstanceKey);
    }
    for (const [partitionId, elementInstanceKey] of instances) {
      probes.writes.set(partitionId, []);
      for (let caller = 0; caller < CALLERS_PER_PARTITION; caller += 1) {
        probes.#callers.push(probes.#write(partitionId, elementInstanceKey));
      }
    }
    return probes;
  }

  async #write(partitionId, elementInstanceKey) {
    for (let count = 0; !this.#isEnding; count += 1) {
      const beganMs = performance.now();
      const call = this.client.setVariables({ elementInstanceKey, variables: { count }, local: false }).then(
        () => this.writes.get(partitionId).push({ beganMs, endedMs: performance.now() }),
        () => (this.failedCalls += 1),
      );
      this.#openCalls.add(call);
      await call;
      this.#openCalls.delete(call);
      await pause(PAUSE_MS);
    }
  }

  /** How long after that moment the first write was confirmed that had begun after it; waits for it. */
  async firstAfter(partitionId, momentMs) {
    for (;;) {
      const first = this.writes.get(partitionId).find(({ beganMs }) => beganMs >= momentMs);
      if (first !== undefined) return first.endedMs - momentMs;
      await pause(PAUSE_MS);
    }
  }

  /** The confirmed writes that were open at a past moment; waits for them. */
  async openAt(partitionId, momentMs) {
    await Promise.all(this.#openCalls);
    return this.writes
      .get(partitionId)
      .filter(({ beganMs, endedMs }) => beganMs < momentMs && momentMs < endedMs);
  }

  /** The broker that leads the most partitions. */
  async busiestLeader() {
    const { brokers } = await this.client.topology();
    const leaders = brokers.map(({ nodeId, partitions }) => ({
      nodeId,
      partitionIds: partitions.flatMap(({ role, partitionId }) => (role === 'LEADER' ? [partitionId] : [])),
    }));
    return leaders.toSorted((one, other) => other.partitionIds.length - one.partitionIds.length)[0];
  }

  async end() {
    this.#isEnding = true;
    await Promise.all(this.#callers);
    await this.client.close();
  }
}
