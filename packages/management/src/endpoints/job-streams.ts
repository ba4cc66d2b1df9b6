/** `/actuator/jobstreams`: the open job streams, as the broker (`remote`) and as the gateway (`client`) sees them. */
import type { JobStreamSpec } from '@grevy/protocol';
import { isoDuration } from '@grevy/protocol/iso-duration';
import type { ManagedBroker } from '../managed-broker.js';
import { json, NOT_FOUND, NOT_STARTED, type Endpoint } from '../endpoint.js';

const TYPES = ['remote', 'client'] as const;

export function jobStreams(broker: () => ManagedBroker | undefined): Endpoint {
  return {
    id: 'jobstreams',
    path: '/actuator/jobstreams',
    methods: ['GET'],
    answer({ below: [type, ...rest] }) {
      const running = broker();
      if (running === undefined) return NOT_STARTED;
      if (rest.length > 0) return NOT_FOUND;
      switch (type) {
        case undefined:
          return json({ remote: remote(running), client: client(running) });
        case 'remote':
          return json(remote(running));
        case 'client':
          return json(client(running));
        default:
          return json(
            { error: `No known stream type '${type}'; should be one of [${TYPES.join(', ')}]` },
            400,
          );
      }
    },
  };
}

function remote({ jobStreams: streams, partitions }: ManagedBroker) {
  // A standalone gateway has no partitions, so it pushes no jobs of its own.
  if (partitions.length === 0) return [];
  return [...streams].map((stream) => ({
    jobType: stream.jobType,
    metadata: metadataOf(stream),
    consumers: [{ id: uuidOf(stream.streamId), receiver: 'gateway' }],
  }));
}

function client({ jobStreams: streams, bus }: ManagedBroker) {
  const connectedTo = bus.topology()?.brokers.map(({ nodeId }) => nodeId) ?? [];
  return [...streams].map((stream) => ({
    jobType: stream.jobType,
    id: uuidOf(stream.streamId),
    metadata: metadataOf(stream),
    connectedTo,
  }));
}

function metadataOf({ worker, timeoutMs, fetchVariables, tenantIds }: JobStreamSpec) {
  return { worker, timeout: isoDuration(timeoutMs), fetchVariables, tenantIds };
}

/** Formats a stream's id as the UUID that tools expect (spec 01 §4.3). It is a custom UUID (RFC 9562 §5.8). */
function uuidOf(streamId: number): string {
  return `00000000-0000-8000-8000-${streamId.toString(16).padStart(12, '0')}`;
}
