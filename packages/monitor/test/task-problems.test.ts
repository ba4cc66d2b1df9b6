// What the task list advises after a request has failed.
import { serve } from './mock-page.js';
import { upgradeNotFinishedMessage } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { post } from '../src/server/request.js';
import { formatProblem } from '../src/tasklist/problems.js';

const ofProxy = (status: number) => () => new Response('<html>', { status });
const ofGrevy = (status: number, detail: string) => () => Response.json({ detail }, { status });
const CHANGE = '/user-tasks/7/assignment';

it.each([
  [CHANGE, ofProxy(502), /may have been made/],
  [CHANGE, ofProxy(503), /may have been made/],
  [CHANGE, ofProxy(524), /may have been made/],
  [CHANGE, () => Promise.reject(new TypeError()), /may have been made/],
  [CHANGE, ofGrevy(502, 'Time out'), /may have been made/],
  [CHANGE, ofGrevy(503, 'No leader'), /Try again/],
  [CHANGE, ofGrevy(409, upgradeNotFinishedMessage('A feature')), /being upgraded. Nothing was changed/],
  ['/user-tasks/search', ofProxy(502), /Try again/],
])('advises a second try only if nothing can have changed (%#)', async (path, respond, advice) => {
  serve(respond);
  expect(await post(path).catch(formatProblem)).toMatch(advice);
});
