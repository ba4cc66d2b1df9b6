/** What a frontend with ports needs of its backend besides the bus: it also has management endpoints and the REST API. */
import type { managementEndpoints } from '@grevy/management';
import type { Registry } from 'prom-client';
import type { WorkerSurvey } from '../cluster/worker-survey.js';
import type { RunningGateways } from '../gateways/running-gateways.js';
import type { ScalingClient } from '../scaling/scaling-client.js';
import type { ServedCertificates } from '../served-certificates.js';
import type { RestBackend } from './api-options.js';
import type { Backend } from './assemble.js';

type ManagedServer = Parameters<typeof managementEndpoints>[0];

export interface RunningServedBackend extends RestBackend {
  readonly scaling: ScalingClient;
  /** Where the gateway registers its metrics. */
  readonly registry: Registry;
  /** The frontend adds its ports. */
  readonly certificates: ServedCertificates;
  /** The management endpoints show the metrics and job streams of these gateways from now on, and notifications use their identity data. */
  observeGateways(gateways: RunningGateways): WorkerSurvey;
}

export interface ServedBackend extends Backend<RunningServedBackend> {
  /** Without a broker, the start of the backend is part of the start of the gateway. */
  readonly hasBroker: boolean;
  /** It is asked before the start, too. */
  readonly managed: Omit<ManagedServer, 'gatewayState' | 'purge' | 'scaling' | 'loggers' | 'isEnabled'>;
}
