/** What clients and workers of the application do in the same process, and a test must wait for. */
import type { Attempt, Tracing, Transport } from '@grevy/client';

type Stream = ReturnType<ReturnType<Transport['stream']>>;

/** Such a call waits for a process instance to end, which may need time to pass. */
const WAITING_CALL = 'CreateProcessInstanceWithResult';

export class ApplicationWork {
  readonly #runningJobs = new Map<object, string>();
  readonly #openPolls = new Map<object, string | undefined>();
  #openCalls = 0;
  #onChange: (() => void) | undefined;

  /** Whether workers have come to this engine, or calls are under way. */
  get isThere(): boolean {
    return this.#openPolls.size + this.#runningJobs.size + this.#openCalls > 0;
  }

  /** Job types that somebody asks for now. */
  get wantedTypes(): ReadonlySet<string> {
    return new Set([...this.#openPolls.values()].filter((type) => type !== undefined));
  }

  /** Job types of the handlers that run. */
  get runningTypes(): readonly string[] {
    return [...this.#runningJobs.values()];
  }

  get hasOpenCalls(): boolean {
    return this.#openCalls > 0;
  }

  /** For clients of the application: counts their handlers, with the reports that these make. */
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

  /** The same transport, whose calls are counted. */
  follow(transport: Transport): Transport {
    return {
      // The calls that gRPC lacks are not counted: a change may wait for a task listener that the test has yet to complete.
      ...transport,
      unary: (name, request) => {
        const call = transport.unary(name, request);
        return name === WAITING_CALL ? call : (attempt) => this.#counted(call(attempt));
      },
      stream: (name, request) => {
        const call = transport.stream(name, request);
        // A stream gets new jobs only: what is there already waits for somebody else.
        const jobType = name === 'StreamActivatedJobs' ? undefined : (request.type ?? '');
        const followed = (attempt: Attempt): Stream => this.#polled(jobType, call(attempt));
        return followed;
      },
      close: () => transport.close(),
    };
  }

  /** Resolves when a call or a handler has ended, or after so many milliseconds of real time. */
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
