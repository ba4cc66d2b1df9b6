/**
 * Receives change notifications over one event stream for all tabs: browsers open six connections to a server at most, so
 * a stream in every tab would soon leave none for anything else.
 */
import type { Change } from '@grevy/api';
import { BASE_PATH } from '../base-path.js';
import { whenSignedIn } from '../sign-in/signed-in.js';

type Connection = 'open' | 'lost';
type ChangeNotification =
  { readonly change: Change; readonly event: string | undefined } | { readonly connection: Connection };

const ANYTHING: Change = {
  processInstanceKeys: [],
  processDefinitionKeys: [],
  hasAllDefinitions: false,
  isIncomplete: true,
};
const EVENTS = `${BASE_PATH}/v2/grevy/events`;
/** The tab that has this lock listens for all. */
const LOCK = `grevy-events${BASE_PATH}`;
const RETRY_MS = 2_000;

let lastEvent: string | undefined;
const changeListeners = new Set<(change: Change) => void>();
const connectionListeners = new Set<(connection: Connection) => void>();
const otherTabs = new BroadcastChannel(LOCK);

export function onChange(listener: (change: Change) => void): () => void {
  changeListeners.add(listener);
  return () => changeListeners.delete(listener);
}

/** The name of the last event; undefined before the first one. */
export function lastHeardEvent(): string | undefined {
  return lastEvent;
}

export function onConnection(listener: (connection: Connection) => void): () => void {
  connectionListeners.add(listener);
  return () => connectionListeners.delete(listener);
}

export function listenForChanges(): void {
  otherTabs.onmessage = ({ data }: MessageEvent<ChangeNotification>) => hear(data);
  void keepConnected();
  addEventListener('online', () => hear({ change: ANYTHING, event: undefined }));
}

async function keepConnected(): Promise<never> {
  for (;;) {
    await whenSignedIn();
    // Locks exist only where the browser trusts the connection: on this machine, or with TLS.
    await ('locks' in navigator ? navigator.locks.request(LOCK, listenUntilClosed) : listenUntilClosed());
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

function listenUntilClosed(): Promise<void> {
  const stream = new EventSource(EVENTS);
  stream.addEventListener('change', ({ data, lastEventId }: MessageEvent<string>) =>
    tell({ change: JSON.parse(data) as Change, event: lastEventId }),
  );
  stream.onopen = () => tell({ connection: 'open' });
  return new Promise((resolve) => {
    const close = () => {
      removeEventListener('beforeunload', close);
      stream.close();
      resolve();
    };
    // Firefox logs an error for a stream that is still open when a navigation begins.
    addEventListener('beforeunload', close);
    stream.onerror = () => {
      tell({ connection: 'lost' });
      // The browser tries again by itself, except after a response that is no stream, such as that of a proxy.
      if (stream.readyState === EventSource.CLOSED) close();
    };
  });
}

function tell(notification: ChangeNotification): void {
  hear(notification);
  otherTabs.postMessage(notification);
}

function hear(notification: ChangeNotification): void {
  if ('connection' in notification) {
    for (const listener of connectionListeners) listener(notification.connection);
    return;
  }
  lastEvent = notification.event;
  for (const listener of changeListeners) listener(notification.change);
}
