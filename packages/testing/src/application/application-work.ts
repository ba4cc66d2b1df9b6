/** Tracks the calls and job handlers of the application's in-process clients, so that a test can wait for them. */
import type { Attempt, Tracing, Transport } from '@grevy/client';

type Stream = ReturnType<ReturnType<Transport['stream']>>;

/** This call is not tracked, because it waits for an instance to end, which may require the test to advance the clock. */
const WAITING_CALL = 'CreateProcessInstanceWithResult';

export class ApplicationWork {
  readonly #runningJobs = new Map<object, string>();
  readonly #openPolls = new Map<object, string | undefined>();
  #openCalls = 0;
  #onChange: (() => void) | undefined;

  /** Whether the application has an open poll, a running handler or a call in flight. */
  get isThere(): boolean {
    return this.#openPolls.size + this.#runningJobs.size + this.#openCalls > 0;
  }

  /** The job types that workers are currently polling for. */
  get wantedTypes(): ReadonlySet<string> {
    return new Set([...this.#openPolls.values()].filter((type) => type !== undefined));
  }

  /** The job types of the running handlers. */
  get runningTypes(): readonly string[] {
    return [...this.#runningJobs.values()];
  }

  get hasOpenCalls(): boolean {
    return this.#openCalls > 0;
  }

  /** Tracing hooks for the application's clients, which count the running handlers, including their reports. */
  readonly tracing: Tracing = {
    aroundJob: async (job, run) => {
      const handler = {};
      this.#runningJobs.set(handler, job.type);
      try {
        return await run();
      } finally {
        this.#runningJobs.delete(handler);
        this.#onChange?.();
      }
    },
  };

  /** Wraps a transport so that its calls are tracked. */
  follow(transport: Transport): Transport {
    return {
      // Calls that exist only in the REST API are passed on untracked. Such a call may wait for a task listener that the test has
      // yet to complete, so the test must not wait for it.
      ...transport,
      unary: (name, request) => {
        const call = transport.unary(name, request);
        return name === WAITING_CALL ? call : (attempt) => this.#counted(call(attempt));
      },
      stream: (name, request) => {
        const call = transport.stream(name, request);
        // A job stream does not count as polling for its type, because it receives only new jobs and not the existing ones.
        const jobType = name === 'StreamActivatedJobs' ? undefined : (request.type ?? '');
        const followed = (attempt: Attempt): Stream => this.#polled(jobType, call(attempt));
        return followed;
      },
      close: () => transport.close(),
    };
  }

  /** Resolves when a call or a handler has ended, or after `timeoutMs` of real time. */
  changed(timeoutMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, timeoutMs);
      this.#onChange = () => {
        clearTimeout(timer);
        this.#onChange = undefined;
        resolve();
      };
    });
  }

  async #counted<T>(answer: Promise<T>): Promise<T> {
    this.#openCalls += 1;
    try {
      return await answer;
    } finally {
      this.#openCalls -= 1;
      this.#onChange?.();
    }
  }

  async *#polled(jobType: string | undefined, answers: Stream): Stream {
    const poll = {};
    this.#openPolls.set(poll, jobType);
    try {
      yield* answers;
    } finally {
      this.#openPolls.delete(poll);
    }
  }
}
