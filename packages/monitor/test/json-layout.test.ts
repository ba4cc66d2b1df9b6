// Values are indented for people, and reach the server as they were.
import './mock-page.js';
import { expect, it } from 'vitest';
import { stepsOf } from '../src/dialogs/fix-requests.js';
import { hasNestedObject, prettyJson } from '../src/format/json.js';
import { MAX_JSON_INDENT } from '../src/limits.js';
import { jsonOf } from '../src/server/json-text.js';

const EXACT = String.raw`{"2":12345678901234567890,"1":1.10,"note":"a  \"b\", {c}: \\","none":[]}`;

it('sends an indented value with the digits, the order of keys and the strings that it had', () => {
  const variables = [{ name: 'claim', scopeKey: '1', value: prettyJson(EXACT) }];
  const [step] = stepsOf({ variables, refresh: [], incident: undefined, retries: 1 });
  expect(jsonOf(step.body)).toBe(`{"variables":{"claim":${EXACT}},"local":true}`);
});
