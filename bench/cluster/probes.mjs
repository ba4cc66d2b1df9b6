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
  #isEnding = false;
  #callers = [];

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
      try {
        await this.client.setVariables({ elementInstanceKey, variables: { count }, local: false });
        this.writes.get(partitionId).push({ beganMs, endedMs: performance.now() });
      } catch {
        // Calls fail while the partition has no leader.
      }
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

  async end() {
    this.#isEnding = true;
    await Promise.all(this.#callers);
    await this.client.close();
  }
}
