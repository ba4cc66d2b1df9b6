/** The headers and messages that identify a server as a copy that was restored from a backup (ADR 76). */
import { errorMessageOf } from './error-reason.js';

/** The gRPC trailer that a server adds to its `Topology` response if it is a copy that was restored from a backup. */
export const COPY_TRAILER = 'grevy-copy';

/**
 * The name of the gRPC trailer of `Topology`, and of the header of `GET /v2/topology`, that identifies the installation. Its
 * value tells a copy that was restored from a backup apart from other servers.
 */
export const INSTALLATION_HEADER = 'grevy-installation';

/** The worker name with which Grevy's connectors activate jobs. It is the same in every release. */
export const CONNECTOR_WORKER = 'grevy-connectors';

export const COPY_NOTICE = errorMessageOf('RESTORED_COPY');
