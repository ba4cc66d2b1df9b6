/** Elements, a gateway and a clock for the parts of inbound connectors, without a server. */
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';
import { GatewayError } from '@grevy/client';
import { onTestFinished, vi } from 'vitest';
import { DeployedElements } from '../src/inbound/deployed-elements.js';
import { InboundRuntime } from '../src/inbound/inbound-runtime.js';
import { input } from '../src/input.js';

export const definitionOf = (version: number, tenantId = 'shop', processDefinitionId = 'order') => ({
  processDefinitionKey: `${version}00`,
  processDefinitionId,
  version,
  tenantId,
});

export const elementOf = (version: number, properties = {}, fields = {}) => ({
  type: 'own',
  id: 'paid',
  definition: definitionOf(version),
  kind: 'catch',
  isRepeating: false,
  messageName: 'Paid',
  properties,
  fingerprint: `v${version}`,
  ...fields,
});

export const gatewayError = (code: string, message = 'No') =>
  new GatewayError('PublishMessage', code, message);

export function recordingLog() {
  const lines: string[] = [];
  const levels = ['debug', 'info', 'warn', 'error'].map((level) => [
    level,
    (line) => lines.push(`${level}: ${line}`),
  ]);
  return { lines, ...Object.fromEntries(levels) };
}

/** Vitest's fake timers do not reach the named imports of `node:timers/promises`. */
export function useVirtualTime(): (ms: number) => Promise<unknown> {
  const { setTimeout: realPause } = timers;
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'Date'],
  });
  timers.setTimeout = (ms, value, { signal } = {}) =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const abort = () => {
        clearTimeout(timer);
        reject(new Error('Aborted'));
      };
      const timer = setTimeout(() => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      }, ms);
      signal?.addEventListener('abort', abort);
    });
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.useRealTimers();
    timers.setTimeout = realPause;
    syncBuiltinESMExports();
  });
  return (ms) => vi.advanceTimersByTimeAsync(ms);
}

/** Mocks of the services in virtual time. `running` starts the listeners of some elements with them. */
export function inboundScene() {
  const [advance, stop, log] = [useVirtualTime(), new AbortController(), recordingLog()];
  const [rest, network] = [{ post: vi.fn(async () => ({})) }, {}];
  const services = {
    log,
    rest,
    stopped: stop.signal,
    secrets: { ofServer: { load: vi.fn(), valueOf: (name) => `${name}-4711` } },
    networks: { of: () => ({ scoped: () => network }) },
    documents: () => ({}),
  };
  onTestFinished(() => {
    stop.abort();
    vi.restoreAllMocks();
  });

  async function running(elements, connector = {}, setup = {}) {
    const active = vi.spyOn(DeployedElements.prototype, 'active');
    const deploy = (deployed) => active.mockResolvedValue({ elements: deployed, latest: new Map() });
    const listen = vi.fn(connector.listen ?? ((_, { signal }) => once(signal, 'abort')));
    const runtime = new InboundRuntime(services, {
      connectors: [
        {
          type: 'own',
          load: async () => ({ inputs: { size: input.optional(input.number) }, ...connector, listen }),
        },
      ],
      ...setup,
    });
    deploy(elements);
    await runtime.start();
    await advance(0);
    return {
      runtime,
      listen,
      active,
      deploy,
      problems: () => runtime.listeners.map(({ problem }) => problem),
    };
  }
  return { advance, stop, log, rest, network, services, running };
}
