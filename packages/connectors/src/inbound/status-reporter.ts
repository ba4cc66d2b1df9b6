/** Reports the state of the inbound connectors' listeners to the gateway, where the monitor reads it (ADR 160). */
import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { GatewayError } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { LAST_REPORT_TIMEOUT_MS, REJECTED_REPORT_RETRY_MS, REPORT_INTERVAL_MS } from '../limits.js';
import type { ConnectorServices } from '../services.js';
import type { ListenerStatus } from './inbound-options.js';

export interface ReportSetup {
  readonly tenantIds: readonly string[] | undefined;
  /** How often the reporter checks whether there is something new to report. */
  readonly checkIntervalMs: number;
  listeners(): readonly ListenerStatus[];
}

export class StatusReporter {
  readonly #identity = { runtimeId: randomUUID(), host: hostname() };
  #reporting: Promise<void> | undefined;
  #isAccepted = false;
  #reachesGateway = false;

  constructor(
    private readonly services: ConnectorServices,
    private readonly setup: ReportSetup,
  ) {}

  /** Whether the gateway has responded to the last report, even if with a rejection. */
  get reachesGateway(): boolean {
    return this.#reachesGateway;
  }

  start(): void {
    this.#reporting = this.#run();
  }

  /**
   * Waits for the reporting loop to end, and sends a last report. Call it after the signal `services.stopped` was aborted, but
   * while the listeners still exist, because the report lists them.
   */
  async stop(): Promise<void> {
    const listeners = this.setup.listeners();
    const last = async (): Promise<void> => {
      await this.#reporting;
      if (this.#isAccepted) await this.#send(listeners, true).catch(() => undefined);
    };
    await Promise.race([last(), pause(LAST_REPORT_TIMEOUT_MS, undefined, { ref: false })]);
  }

  async #run(): Promise<void> {
    const { stopped, log } = this.services;
    let reported = { text: '', at: -Infinity };
    for (let hasWarned = false; !stopped.aborted;) {
      const listeners = this.setup.listeners();
      const text = JSON.stringify(listeners);
      let pauseMs = Math.min(this.setup.checkIntervalMs, REPORT_INTERVAL_MS);
      if (text !== reported.text || performance.now() + pauseMs - reported.at > REPORT_INTERVAL_MS) {
        try {
          await this.#send(listeners, false);
          reported = { text, at: performance.now() };
          this.#isAccepted = this.#reachesGateway = true;
        } catch (error) {
          this.#isAccepted = false;
          this.#reachesGateway = error instanceof GatewayError && LASTING_REJECTIONS.includes(error.code);
          if (this.#reachesGateway) {
            pauseMs = REJECTED_REPORT_RETRY_MS;
            if (!hasWarned) log.warn(`The monitor cannot show these connectors. ${messageOf(error)}`);
            hasWarned = true;
          }
        }
      }
      await pause(pauseMs, undefined, { signal: stopped }).catch(() => undefined);
    }
  }

  #send(listeners: readonly ListenerStatus[], isStopping: boolean): Promise<unknown> {
    const report = { ...this.#identity, tenantIds: this.setup.tenantIds, isStopping, listeners };
    return this.services.rest.post('/grevy/connectors/reports', report);
  }
}

/** The rejections that a retry will not fix, because the server does not take such reports, or a permission is missing. */
const LASTING_REJECTIONS: readonly string[] = ['NOT_FOUND', 'PERMISSION_DENIED', 'INVALID_ARGUMENT'];
