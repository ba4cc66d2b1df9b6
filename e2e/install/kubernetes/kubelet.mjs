// The scheduler and kubelet of the simulated node: runs each pod's containers, probes and restarts them, and reports their status.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { api, NAMESPACE, NODE_ADDRESS } from './api.mjs';
import { sandboxOf } from './container.mjs';
import { createPodNetwork } from './network.mjs';

const RESTART_BACKOFF_MS = 5_000;
const pods = new Map();

export async function registerNode() {
  const keys = { key: readFileSync('tls/key.pem'), cert: readFileSync('tls/certificate.pem') };
  // The only request is GET /containerLogs/NAMESPACE/POD/CONTAINER.
  createServer(keys, ({ url }, response) => response.end(readFileSync(`${url.split('/')[3]}.log`))).listen(
    10250,
  );
  const status = { addresses: [{ type: 'InternalIP', address: NODE_ADDRESS }] };
  await api('POST', '/api/v1/nodes', { metadata: { name: 'node' }, status });
}

export async function syncPods(images) {
  const { items } = await api('GET', `${NAMESPACE}/pods`);
  for (const object of items) {
    const { uid } = object.metadata;
    if (!pods.has(uid)) pods.set(uid, new Pod(object, images[object.spec.containers[0].image]));
  }
  for (const [uid, pod] of pods) {
    if (!items.some(({ metadata }) => metadata.uid === uid && !metadata.deletionTimestamp)) void pod.delete();
  }
}

class Pod {
  #network = createPodNetwork();
  #isDeleted = false;
  #restartCount = 0;
  /** The container that runs at present, with its sandbox and its process ID. */
  #running;
  #ended;

  constructor(object, checkout) {
    this.object = object;
    this.checkout = checkout;
    this.path = `${NAMESPACE}/pods/${object.metadata.name}`;
    this.log = openSync(`${object.metadata.name}.log`, 'a');
    this.#ended = this.#run();
  }

  async delete() {
    if (this.#isDeleted) return;
    this.#isDeleted = true;
    const { metadata, spec } = this.object;
    void setTimeout(spec.terminationGracePeriodSeconds * 1000).then(() => this.#signal('SIGKILL'));
    const preStop = this.#running?.container.lifecycle?.preStop;
    if (preStop) await this.#succeeds(this.#running, preStop);
    this.#signal('SIGTERM');
    await this.#ended;
    this.#network.remove();
    await api('DELETE', this.path, { gracePeriodSeconds: 0, preconditions: { uid: metadata.uid } });
  }

  async #run() {
    const { metadata, spec } = this.object;
    await api('POST', `${this.path}/binding`, {
      metadata: { name: metadata.name },
      target: { name: 'node' },
    });
    await this.#report('Pending');
    // An image that cannot be pulled leaves the pod pending.
    if (this.checkout === undefined) return;
    for (const container of [...(spec.initContainers ?? []), spec.containers[0]]) {
      const phase = container === spec.containers[0] ? 'Running' : 'Pending';
      while (!this.#isDeleted) {
        const code = await this.#runContainer(container, phase);
        if (this.#isDeleted || (code === 0 && phase === 'Pending')) break;
        if (spec.restartPolicy === 'Never') return this.#report(code === 0 ? 'Succeeded' : 'Failed');
        this.#restartCount += 1;
        await Promise.all([this.#report(phase), setTimeout(RESTART_BACKOFF_MS)]);
      }
    }
  }

  async #runContainer(container, phase) {
    const { command = ['/usr/local/bin/startup.sh'], args = [], readinessProbe, livenessProbe } = container;
    const pod = { ...this.object, status: { podIP: this.#network.address } };
    const sandbox = await sandboxOf(pod, container, this.checkout);
    await this.#report(phase);
    const stdio = ['ignore', this.log, this.log, 'pipe'];
    const child = this.#spawn(['--info-fd', '3', ...sandbox, ...command, ...args], { stdio });
    const exited = once(child, 'exit');
    const { 'child-pid': pid } = await json(child.stdio[3]);
    this.#running = { container, sandbox, pid };
    if (this.#isDeleted) this.#signal('SIGKILL');
    const exec = ['nsenter', `--net=${this.#network.path}`, 'bwrap', ...sandbox];
    writeFileSync(`${this.object.metadata.name}.json`, JSON.stringify({ pid, exec }));
    if (readinessProbe) void this.#probe(readinessProbe, (isReady) => this.#report(phase, isReady));
    if (livenessProbe) void this.#probe(livenessProbe, (isAlive) => isAlive || this.#signal('SIGKILL'));
    const [code] = await exited;
    this.#running = undefined;
    appendFileSync(this.log, `kubelet: ${container.name} exited with ${code}\n`);
    return code;
  }

  async #probe(probe, onResult) {
    const running = this.#running;
    await setTimeout((probe.initialDelaySeconds ?? 0) * 1000);
    for (let failures = 0; ; await setTimeout(probe.periodSeconds * 1000)) {
      failures = (await this.#succeeds(running, probe)) ? 0 : failures + 1;
      if (running !== this.#running || this.#isDeleted) return;
      if (failures === 0 || failures >= probe.failureThreshold) await onResult(failures === 0);
    }
  }

  async #succeeds({ container, sandbox }, { exec, httpGet, timeoutSeconds = 60 }) {
    const signal = globalThis.AbortSignal.timeout(timeoutSeconds * 1000);
    try {
      if (exec) {
        const [code] = await once(
          this.#spawn([...sandbox, ...exec.command], { stdio: 'ignore', signal }),
          'exit',
        );
        return code === 0;
      }
      const { containerPort } = container.ports.find(({ name }) => name === httpGet.port);
      return (await fetch(`http://${this.#network.address}:${containerPort}${httpGet.path}`, { signal })).ok;
    } catch {
      return false;
    }
  }

  #spawn(args, options) {
    return spawn('nsenter', [`--net=${this.#network.path}`, 'bwrap', ...args], options);
  }

  #signal(name) {
    try {
      if (this.#running) process.kill(this.#running.pid, name);
    } catch {
      // The process has just ended.
    }
  }

  #report(phase, ready = false) {
    const [{ name, image }] = this.object.spec.containers;
    const status = {
      phase,
      podIP: this.#network.address,
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }],
      containerStatuses: [{ name, image, ready, restartCount: this.#restartCount }],
    };
    return api('PATCH', `${this.path}/status`, { metadata: { uid: this.object.metadata.uid }, status });
  }
}
