/** Makes a process hear the heartbeats that brokers of the previous release would send, so that it behaves as it would beside them. */
import type { ClusterChannel } from '@grevy/cluster';
import { PREVIOUS_RELEASE } from '@grevy/protocol';

export function hearingPreviousRelease(channel: ClusterChannel): ClusterChannel {
  const older = (name: string, value: unknown): unknown => {
    if (name === 'position') return undefined;
    return /featureLevel$/i.test(name) ? PREVIOUS_RELEASE.featureLevel : value;
  };
  return {
    ...channel,
    subscribe: (subject, listener) =>
      channel.subscribe(subject, (message) => {
        if (subject !== 'beat') return listener(message);
        const heartbeat: unknown = JSON.parse(Buffer.from(message.bytes).toString(), older);
        listener({ ...message, bytes: Buffer.from(JSON.stringify(heartbeat)) });
      }),
  };
}
