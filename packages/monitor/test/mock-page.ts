// The few globals of a browser that the logic of the pages uses. Import this first: modules read them while they load.
import { h, render } from 'preact';
import { act } from 'preact/test-utils';
import { beforeEach, onTestFinished, vi } from 'vitest';
import { BASE_PATH } from '../src/base-path.js';

export const NOW = Date.parse('2026-06-10T12:00:00Z');
export let page = new EventTarget();
export const postToOtherTabs = vi.fn();
const channels = [];

class MockStorage {
  getItem(key: string) {
    return this[key] ?? null;
  }
  setItem(key: string, value: string) {
    this[key] = value;
  }
  removeItem(key: string) {
    Reflect.deleteProperty(this, key);
  }
}

const navigate = (_state, _title, to: string) => (location.href = new URL(to, location.href).href);
const newDocument = () =>
  Object.assign(new EventTarget(), { visibilityState: 'visible', documentElement: { dataset: {} } });
const START = `http://grevy.invalid${BASE_PATH}/operate`;
const GLOBALS = {
  location: Object.assign(new URL(START), { reload: vi.fn() }),
  history: { pushState: navigate, replaceState: navigate },
  document: newDocument(),
  navigator: { language: 'fr', languages: ['fr', 'en-GB'] },
  addEventListener: (...args) => page.addEventListener(...args),
  removeEventListener: (...args) => page.removeEventListener(...args),
  BroadcastChannel: class extends EventTarget {
    postMessage = postToOtherTabs;
    constructor() {
      super();
      channels.push(this);
    }
  },
};
for (const [name, value] of Object.entries(GLOBALS)) vi.stubGlobal(name, value);
vi.useFakeTimers({
  toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
});
beforeEach(() => {
  vi.setSystemTime(NOW).stubEnv('TZ', 'Europe/Berlin');
  for (const name of ['localStorage', 'sessionStorage']) vi.stubGlobal(name, new MockStorage());
  location.href = START;
  location.reload.mockClear();
  postToOtherTabs.mockClear();
});

/** Like a reload: modules that are imported after this have no state, timer or listener of an earlier test. */
export function reloadPage() {
  page = new EventTarget();
  channels.length = 0;
  vi.stubGlobal('document', newDocument()).clearAllTimers().resetModules();
}

export function postFromOtherTab(data: unknown) {
  for (const channel of channels) {
    channel.onmessage?.({ data });
    channel.dispatchEvent(new MessageEvent('message', { data }));
  }
}

export function fire(type: string, fields = {}, at: EventTarget = document) {
  const event = new Event(type, { cancelable: true });
  for (const [name, value] of Object.entries(fields)) Object.defineProperty(event, name, { value });
  at.dispatchEvent(event);
  return event;
}

/** @returns the callbacks of the resize and mutation observers that are connected */
export function mockObservers() {
  const observers = new Set<() => void>();
  for (const name of ['ResizeObserver', 'MutationObserver'])
    vi.stubGlobal(name, function (changed: () => void) {
      return { observe: () => observers.add(changed), disconnect: () => observers.delete(changed) };
    });
  return observers;
}

export const pass = (ms = 0) => act(() => vi.advanceTimersByTimeAsync(ms));
export const delayed = (ms: number, value?: unknown) =>
  new Promise((resolve) => setTimeout(resolve, ms, value));
export const rejected = (status: number, detail = 'No.') => Response.json({ detail }, { status });

/** @returns the requests so far, each with its method and its path below `/v2` as `line` */
export function serve(respond: (path: string, body) => unknown) {
  const requests = [];
  vi.stubGlobal('fetch', async (url: string, init) => {
    const path = url.slice(`${BASE_PATH}/v2`.length);
    const body = typeof init.body === 'string' ? JSON.parse(init.body) : init.body;
    requests.push({ ...init, line: `${init.method} ${path}`, body });
    const result = await respond(path, body);
    return result instanceof Response ? result : Response.json(result ?? {});
  });
  return requests;
}

/** Runs a hook in a component that draws nothing. */
export async function renderHook(hook, ...first: unknown[]) {
  const root = { nodeType: 1, childNodes: [], ownerDocument: document };
  const Component = ({ args }) => void (rendered.current = hook(...args));
  const rendered = {
    current: undefined,
    async rerender(...args: unknown[]) {
      await act(() => render(h(Component, { args }), root));
      await pass();
    },
    unmount: () => act(() => render(null, root)),
  };
  onTestFinished(rendered.unmount);
  await rendered.rerender(...first);
  return rendered;
}
