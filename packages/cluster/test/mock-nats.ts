// A connection to a NATS in memory, with one stream, as https://docs.nats.io/reference/jetstream describes it. The system tests
// run the same code against a real server.
import { afterEach, beforeEach, vi } from 'vitest';

/** Far smaller than those of a real server, so that every reader meets a second page. */
const PAGE_SIZE = 2;

export const refusal = (code: number, err_code: number, description = `error ${err_code}`) => ({
  error: { code, err_code, description },
});
export const NO_STREAM = refusal(404, 10059);

const matches = (filter: string, subject: string) =>
  filter.endsWith('>')
    ? subject.startsWith(filter.slice(0, -1))
    : filter === (filter.endsWith('*') ? subject.replace(/[^.]+$/, '*') : subject);

function messageOf(content: object, fields = {}) {
  const data = Buffer.from(content instanceof Uint8Array ? content : JSON.stringify(content));
  return { data, string: () => data.toString(), ...fields };
}

export class MockNats {
  readonly info = { server_name: 'broker-0', server_id: 'ID0' };
  readonly subscriptions = new Set();
  /** The requests to the API, each with its subject after `$JS.API.STREAM.` and its body. */
  readonly requests: [string, object][] = [];
  messages: { subject: string; seq: number; data: Buffer }[] = [];
  subjectsPerPage = 100_000;
  #lastSequence = 0;

  /** @param intercept may give the response to a request, in place of the stream */
  constructor(public intercept?: (subject: string, body) => object | undefined) {}

  isClosed = () => false;
  flush = async () => {};

  subscribe(filter: string, { callback }) {
    const subscription = { filter, callback, unsubscribe: () => this.subscriptions.delete(subscription) };
    this.subscriptions.add(subscription);
    return subscription;
  }

  publish(subject: string, data: Uint8Array | string, { respond } = {}) {
    for (const { filter, callback } of this.subscriptions)
      if (matches(filter, subject)) callback(null, messageOf(Buffer.from(data), { subject, respond }));
  }

  async request(subject: string, data, { headers }) {
    if ([...this.subscriptions].some(({ filter }) => matches(filter, subject)))
      return messageOf(await new Promise((respond) => this.publish(subject, data, { respond })));
    if (!subject.startsWith('$'))
      return messageOf(this.intercept?.(subject, data) ?? this.store(subject, data, headers));
    const request = [subject.replace('$JS.API.STREAM.', ''), JSON.parse(data)];
    this.requests.push(request);
    const intercepted = this.intercept?.(...request);
    if (intercepted !== undefined || !subject.includes('DIRECT.GET'))
      return messageOf(intercepted ?? this.#respond(...request));
    const found = this.#find(request[1]);
    return messageOf(found?.data ?? Buffer.alloc(0), { headers: new Map([['Nats-Sequence', found?.seq]]) });
  }

  async requestMany(_subject: string, request: string) {
    const { seq: from, next_by_subj } = JSON.parse(request);
    const batch = this.#at(next_by_subj, from).slice(0, PAGE_SIZE);
    return [
      ...batch.map(({ data, seq }) => messageOf(data, { headers: new Map([['Nats-Sequence', seq]]) })),
      messageOf(Buffer.alloc(0)),
    ];
  }

  store(subject: string, data, headers?) {
    const differs = (name: string, actual = 0) => headers?.has(name) && Number(headers.get(name)) !== actual;
    if (
      differs('Nats-Expected-Last-Sequence', this.#lastSequence) ||
      differs('Nats-Expected-Last-Subject-Sequence', this.#at(subject).at(-1)?.seq)
    )
      return refusal(400, 10071, `wrong last sequence: ${this.#lastSequence}`);
    this.messages.push({ subject, seq: ++this.#lastSequence, data: Buffer.from(data) });
    return { seq: this.#lastSequence };
  }

  purge({ filter = '>', seq = Infinity }) {
    this.messages = this.messages.filter((each) => each.seq >= seq || !matches(filter, each.subject));
  }

  bodiesOf(operation: string) {
    return this.requests.filter(([subject]) => subject.includes(operation)).map(([, body]) => body);
  }

  #at(filter = '>', from = 1) {
    return this.messages.filter(({ subject, seq }) => seq >= from && matches(filter, subject));
  }

  #find({ seq, next_by_subj, last_by_subj }) {
    if (last_by_subj !== undefined) return this.#at(last_by_subj).at(-1);
    return this.#at(next_by_subj, seq).find((each) => next_by_subj !== undefined || each.seq === seq);
  }

  #respond(operation: string, body) {
    const { subjects_filter, offset = 0 } = body;
    if (operation.startsWith('MSG.GET')) {
      const found = this.#find(body);
      return found ? { message: { ...found, data: found.data.toString('base64') } } : refusal(404, 10037);
    }
    if (operation.startsWith('PURGE')) this.purge(body);
    if (!operation.startsWith('INFO')) return { success: true };
    const subjects = [...new Set(this.#at(subjects_filter).map(({ subject }) => subject))].sort();
    const page = subjects.slice(offset, offset + this.subjectsPerPage);
    return {
      total: subjects.length,
      state: {
        first_seq: this.messages[0]?.seq,
        last_seq: this.#lastSequence,
        messages: this.messages.length,
        subjects: Object.fromEntries(page.map((subject) => [subject, 1])),
      },
    };
  }
}

/** Gives each test of the file a clock that moves only in `pass` and `outcomeAfter`. */
export function useFakeClock() {
  /**
   * The pending timers that this test has set through the runtime. `vi.getTimerCount()` also counts a timer that an earlier
   * file of the same process has left behind, once that timer has fired and renewed itself on the fake clock.
   */
  const timers = new Set();
  beforeEach(() => {
    timers.clear();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: 1_000_000 });
  });
  afterEach(() => void vi.useRealTimers().clearAllMocks());
  const runtime = {
    now: () => Date.now(),
    monotonicMs: () => Date.now(),
    random: () => 0.5,
    after(ms: number, task: () => void) {
      const cancel = () => {
        timers.delete(timer);
        clearTimeout(timer);
      };
      const timer = setTimeout(() => {
        timers.delete(timer);
        task();
      }, ms);
      timers.add(timer);
      return { cancel };
    },
  };
  return { runtime, timers, onWaiting: vi.fn(), closed: new AbortController().signal };
}

export const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** The value, `done` in place of undefined, the message of the error, or `pending`. */
export async function outcomeAfter(ms: number, work: Promise<unknown>) {
  let outcome: unknown = 'pending';
  work.then(
    (value = 'done') => (outcome = value),
    ({ message }) => (outcome = message),
  );
  await pass(ms);
  return outcome;
}
