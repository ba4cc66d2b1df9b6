// Brokers and gateways with their real settings and followers, around a mock of partition 1 and of the network.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VALUE_TYPES } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { onTestFinished } from 'vitest';
import { UNSUPPORTED_REQUEST } from '../../src/cluster/broker-request.js';
import { loadConfiguration } from '../../src/configuration/load-configuration.js';
import type { EffectiveRules } from '../../src/rules/effective-rules.js';
import { RulesFollower } from '../../src/rules/rules-follower.js';

export type Settings = Record<string, unknown>;
type NodeName = number | 'gateway';

export class Installation {
  readonly directory = mkdtempSync(join(tmpdir(), 'grevy-rules-'));
  readonly runtime = new VirtualRuntime();
  readonly nodes = new Map<NodeName, { rules: EffectiveRules; follower: RulesFollower; log: string[] }>();
  /** The brokers of the previous release, which keep the feature level down. */
  readonly older = new Set<number>();
  readonly brokerIds: number[];
  stored = VALUE_TYPES.RULES.value.create({});
  isLed = true;
  restoreId = '';
  requiresCredentials = false;
  readonly #files = new Map<NodeName, typeof this.stored>();
  readonly #listeners = new Set<() => void>();

  constructor(size: number) {
    this.brokerIds = [...Array(size).keys()];
    onTestFinished(() => {
      for (const name of this.nodes.keys()) this.stop(name);
      rmSync(this.directory, { recursive: true });
    });
  }

  /** Starts all brokers, each with these settings or with its own. */
  static async of(size: number, settings: Settings | Settings[]): Promise<Installation> {
    const installation = new Installation(size);
    for (const id of installation.brokerIds)
      await installation.start(id, Array.isArray(settings) ? settings[id] : settings);
    return installation;
  }

  load(settings: Settings) {
    const file = join(this.directory, 'settings.yaml');
    writeFileSync(file, JSON.stringify(settings));
    return loadConfiguration({ file, flags: { '--data': this.directory } });
  }

  /** Starts or restarts a node. @throws ConfigurationError if its settings are invalid, and it then stays down */
  async start(name: NodeName, settings: Settings): Promise<EffectiveRules> {
    this.stop(name);
    const { rules } = this.load(settings);
    const log: string[] = [];
    const note = (_: object, text: string) => void log.push(text);
    const subscribe = (listener: () => void) => (
      this.#listeners.add(listener),
      () => this.#listeners.delete(listener)
    );
    const follower = new RulesFollower({
      effective: rules,
      bus: {
        send: async (request) => this.#send(request),
        topology: () => this.#topology(),
        onTopologyChange: subscribe,
      },
      cluster: {
        brokerIds: this.brokerIds,
        ask: async (id) => this.#ask(id),
        publish: () => this.#notify(),
        onNotification: () => () => undefined,
      },
      broker: name === 'gateway' ? undefined : { nodeId: name, restoreId: this.restoreId },
      requiresCredentials: name === 'gateway' ? () => this.requiresCredentials : undefined,
      file:
        name === 'gateway'
          ? undefined
          : {
              read: async () => this.#files.get(name),
              write: async (copy) => void this.#files.set(name, copy),
            },
      runtime: this.runtime,
      logger: { info: note, warn: note },
    });
    this.nodes.set(name, { rules, follower, log });
    void follower.start();
    await this.pass(0);
    return rules;
  }

  stop(name: NodeName): void {
    this.nodes.get(name)?.follower.close();
    this.nodes.delete(name);
  }

  /** Lets the nodes see the topology, and lets time pass. */
  async pass(ms: number): Promise<void> {
    this.#notify();
    for (const stepMs of [0, 0, ms, 0, 0]) {
      await new Promise(setImmediate);
      this.runtime.advance(stepMs);
    }
    await new Promise(setImmediate);
  }

  /** Returns what each running node has for a rule, or undefined for its default. */
  valuesOf(path: string): (string | undefined)[] {
    return [...this.nodes.values()].map(
      ({ rules }) => rules.list()?.find((rule) => rule.path === path)?.value,
    );
  }

  problems(): string[] {
    return [...this.nodes.values()].flatMap(({ follower }) =>
      follower.reports.problems().map(({ message }) => message),
    );
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }

  #topology() {
    const brokers = [{ partitions: [{ partitionId: 1, leader: this.isLed }] }];
    return { brokers, ...(this.older.size > 0 && { lowerFeatureLevel: 13 }) };
  }

  #ask(id: number) {
    if (this.older.has(id)) return { kind: 'failure', message: UNSUPPORTED_REQUEST };
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error('The broker is down.');
    return { kind: 'answer', answer: JSON.parse(JSON.stringify(node.follower.own)) };
  }

  #send({ intent, value }) {
    if (this.older.size > 0) throw new Error('Nothing of the new level may be sent to an older cluster.');
    if (intent === 'STORE' && value.version !== this.stored.version + 1) return { kind: 'rejected' };
    if (intent === 'STORE') this.stored = value;
    return { kind: 'accepted', record: { valueType: 'RULES', value: this.stored } };
  }
}
