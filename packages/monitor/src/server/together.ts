/**
 * Questions that a page asks again at the same moment go to the server with one request: that costs it a fraction. One that
 * takes long comes back without an answer, so that the others need not wait for it, and is then asked alone.
 */
export interface Question {
  readonly method: string;
  /** Below `/v2`. */
  readonly path: string;
  /** JSON text. */
  readonly body?: string;
}

export interface AnswerOfMany {
  /** 202 if it has to be asked alone. */
  readonly status: number;
  readonly answer?: unknown;
  /** Why there is none. */
  readonly detail?: string;
}

const ASK_ALONE: AnswerOfMany = { status: 202 };
const MAX_QUESTIONS = 50;

interface Waiting {
  readonly question: Question;
  readonly answer: Promise<AnswerOfMany>;
  readonly resolve: (answer: AnswerOfMany) => void;
}

/** Two parts of a page may ask the same. */
function isSame(one: Question, other: Question): boolean {
  return one.path === other.path && one.method === other.method && one.body === other.body;
}

export class Together {
  #waiting: Waiting[] = [];
  #isCollecting = false;

  constructor(private readonly send: (questions: readonly Question[]) => Promise<readonly AnswerOfMany[]>) {}

  /** Whether what is asked now may wait for other questions. */
  get isCollecting(): boolean {
    return this.#isCollecting;
  }

  /** What `work` asks before it first waits may go with other questions. */
  collect<Result>(work: () => Result): Result {
    this.#isCollecting = true;
    try {
      return work();
    } finally {
      this.#isCollecting = false;
    }
  }

  ask(question: Question): Promise<AnswerOfMany> {
    const same = this.#waiting.find((each) => isSame(each.question, question));
    if (same !== undefined) return same.answer;
    let resolve: (answer: AnswerOfMany) => void = () => undefined;
    const answer = new Promise<AnswerOfMany>((settle) => (resolve = settle));
    if (this.#waiting.push({ question, answer, resolve }) === 1) setTimeout(() => void this.#sendAll());
    return answer;
  }

  async #sendAll(): Promise<void> {
    const asked = this.#waiting.slice(0, MAX_QUESTIONS);
    for (const { resolve } of this.#waiting.slice(MAX_QUESTIONS)) resolve(ASK_ALONE);
    this.#waiting = [];
    // Whoever is asked alone says best what is wrong.
    const answers =
      asked.length === 1 ? [] : await this.send(asked.map(({ question }) => question)).catch(() => []);
    for (const [index, { resolve }] of asked.entries()) resolve(answers[index] ?? ASK_ALONE);
  }
}
