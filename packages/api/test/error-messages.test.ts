// Messages of one cause have one cause whatever varies in them, and different causes stay apart.
import { describe, expect, it } from 'vitest';
import * as workerErrors from '@grevy/test-support/untidy-data/errors.mjs';
import { causeOf, linesOf, summaryOf } from '../src/error-messages.js';

describe('the cause of a message', () => {
  it.each(Object.entries(workerErrors))('is the same for all messages of %s', (_name, messageOf) => {
    const causes = new Set(Array.from({ length: 500 }, (_, number) => causeOf(messageOf(number))));
    expect([...causes]).toHaveLength(1);
  });

  it.each([
    ['commit 1234567 is unknown', 'commit deadbeef is unknown'],
    ['No such charge ch_3MtwBwLkdIwHu7ix', 'No such charge ch_AbXkQwErTyuIoPas'],
    ['no route to fe80::1ff:fe23:4567:890a', 'no route to 10.0.0.7:443'],
    ['cannot read /tmp/upload/a.pdf', 'cannot read C:\\Temp\\b.pdf'],
    ['expired on Mon Jan  5 10:00:00 CET 2026', 'expired on Sat Jul 18 09:12:44 CEST 2026'],
    ['Order 404 got status 503 after 500 ms', 'Order 502 got status 503 after 404 ms'],
    ['Too slow (404 ms): 500.25', 'Too slow (503 ms): 404.10'],
    ['items [1, 2, 3] are gone, balance -4.5', 'items [7] are gone, balance 12'],
    ['400: {"id":7,"name":"a \\"b\\""}', '400: {"id":"x"}'],
    ['注文12が見つかりません', '注文345が見つかりません'],
    ['Boom\\n\\tat a.B.c(B.java:1)', 'Boom\\n\\tat x.Y.z(Y.java:2)\\n\\tat a.B.c(B.java:1)'],
    ['Boom\r\n   at Shop.Pay() in C:\\Pay.cs:line 3', 'Boom\r\n   at Shop.Retry()'],
    ['panic: boom\n\ngoroutine 1 [running]:\nmain.a()', 'panic: boom\n\ngoroutine 7 [running]:\nmain.b()'],
  ])('is the same for %j and %j', (one, other) => {
    expect(causeOf(one)).toBe(causeOf(other));
  });

  it.each([
    ["Can't connect, it's down", "Can't parse, it's down"],
    ...[
      'Request failed with status code N',
      'HTTP/1.1 N',
      'N: no body',
      '[N] during [GET]',
      '{"statusCode":N}',
      'Got "status=N"',
      'The API returned N.',
    ].map((text) => ['404', '503'].map((status) => text.replace('N', status))),
    ['AmazonS3Exception: denied', 'AmazonEC2Exception: denied'],
    ['注文12が見つかりません', '注文12は取消済みです'],
    ['Failed\n\tat a.B.c(B.java:1)\nCaused by: timeout', 'Failed\n\tat a.B.c(B.java:1)\nCaused by: refused'],
    [
      'Traceback (most recent call last):\n  File "a"\nKeyError',
      'Traceback (most recent call last):\n  File "a"\nOSError',
    ],
  ])('differs for %j and %j', (one, other) => {
    expect(causeOf(one)).not.toBe(causeOf(other));
  });
});

describe('the summary of a message', () => {
  it.each([
    ['\nError: boom\n    at run (a.js:1:2)', 'Error: boom'],
    ['Request failed:\n  timeout\nmore', 'Request failed: timeout'],
    ['Traceback (most recent call last):\n  File "a.py", line 1\n    x[k]\nKeyError: 1\n', 'KeyError: 1'],
    ['Traceback (most recent call last):\n  File "a.py", li', 'Traceback (most recent call last):'],
    ['x'.repeat(500), `${'x'.repeat(400)}…`],
    ['', ''],
  ])('is the line that says what went wrong (%#)', (message, summary) => {
    expect(summaryOf(message)).toBe(summary);
  });
});

it('tells the frames of a stack trace from its exceptions', () => {
  const frames = linesOf(workerErrors.javaTimeout(1)).map(({ isFrame }) => isFrame);
  expect(frames).toEqual([false, true, true, true, false, true, true]);
});
