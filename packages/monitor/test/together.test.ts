/** What a page asks again at the same moment goes to the server with one request. */
import { describe, expect, it } from 'vitest';
import { type AnswerOfMany, type Question, Together } from '../src/server/together.js';

const get = (path: string): Question => ({ method: 'GET', path });

describe('questions of the same moment', () => {
  it('are sent together, and each gets its own answer', async () => {
    const sent: (readonly Question[])[] = [];
    const together = new Together(async (questions) => {
      sent.push(questions);
      return questions.map(({ path }): AnswerOfMany => ({ status: 200, answer: path }));
    });
    const answers = await Promise.all([together.ask(get('/a')), together.ask(get('/b'))]);
    expect(answers.map(({ answer }) => answer)).toEqual(['/a', '/b']);
    expect(sent).toEqual([[get('/a'), get('/b')]]);
  });

  it('are asked alone if there is only one, or if the server cannot answer them together', async () => {
    let timesSent = 0;
    const together = new Together(() => {
      timesSent += 1;
      return Promise.reject(new Error('404'));
    });
    expect(await together.ask(get('/a'))).toEqual({ status: 202 });
    expect(timesSent).toBe(0);
    expect(await Promise.all([together.ask(get('/a')), together.ask(get('/b'))])).toEqual([
      { status: 202 },
      { status: 202 },
    ]);
    expect(timesSent).toBe(1);
  });

  it('are collected only while somebody says so', () => {
    const together = new Together(() => Promise.resolve([]));
    expect(together.collect(() => together.isCollecting)).toBe(true);
    expect(together.isCollecting).toBe(false);
  });
});
