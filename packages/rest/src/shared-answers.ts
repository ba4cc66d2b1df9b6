/**
 * One answer for everybody who asks the same: many people look at the same page, and at every event all of them ask again.
 *
 * Invariant: nobody gets an answer from before the last event that they have heard, so the last answer of a page shows the
 * last change.
 */
import type { Runtime } from '@grevy/protocol';
import type { Answer, EncodedText } from './answer.js';
import type { ChangeNews } from './change-news.js';
import { encodedJson } from './http/responses.js';
import { SHARED_ANSWER_MS } from './limits.js';

interface Kept {
  readonly answer: Promise<EncodedText | undefined>;
  /** The last event when somebody asked. */
  readonly event: number;
}

export class SharedAnswers {
  readonly #kept = new Map<string, Kept>();

  constructor(
    private readonly news: ChangeNews,
    private readonly runtime: Runtime,
  ) {}

  /**
   * @param question the same for those who get the same answer
   * @param heard the last event that the caller has heard
   */
  to(question: string, heard: number, answered: () => Promise<Answer>): Promise<EncodedText | undefined> {
    const known = this.#kept.get(question);
    if (known !== undefined && known.event >= heard) return known.answer;
    const kept: Kept = {
      answer: answered().then((answer) => answer && encodedJson(answer)),
      event: this.news.lastEvent,
    };
    const forget = (): void => {
      if (this.#kept.get(question) === kept) this.#kept.delete(question);
    };
    this.#kept.set(question, kept);
    this.runtime.after(SHARED_ANSWER_MS, forget);
    kept.answer.catch(forget);
    return kept.answer;
  }
}
