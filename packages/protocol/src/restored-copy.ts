/** How servers and their clients tell each other and people about a restored copy (ADR 76). */

/** The gRPC trailer that the response to `Topology` has in a copy. */
export const COPY_TRAILER = 'grevy-copy';

/** The gRPC trailer of `Topology` and the header of `GET /v2/topology` that tell a copy and other servers apart. */
export const INSTALLATION_HEADER = 'grevy-installation';

/** The name under which the connectors of every release activate jobs. */
export const CONNECTOR_WORKER = 'grevy-connectors';

export const COPY_NOTICE =
  'This is a restored copy: connectors, notifications, exporters and backups are off, and shared document stores are read-only. ' +
  "To make it production, run 'grevy copy release' and restart its brokers.";
