// Alerts and logs end at the status of a connector's call.
import { expect, it } from 'vitest';
import { withoutResponse } from '../src/response-status.js';

it.each([
  ['POST bank.test responded with 400 Bad Request', ': {"name":"Ann Roth"}'],
  ['GET a.test:8443 (redirected to b.test) responded with 503 Service Unavailable', ': Ann\nRoth'],
  ['POST bank.test responded with 400 Bad Request', ': it responded with status 400: Ann'],
  [
    'SendGrid responded with status 400',
    ': ann@a.test is blocked. POST a.test responded with 400 Bad Request: {}',
  ],
  ['The language model responded with status 400', ': Ann Roth'],
  ['The database responded with SQLSTATE 22007', ': invalid input syntax for type date: "2.3.84"'],
  ['The request to the MCP server a.test failed', ': MCP error -32602: Ann Roth'],
  ["The e-mail could not be sent through a.test:25 (encryption: TLS): Can't send mail: 550", ' ann@a.test'],
  ['The mail server rejected the recipients', ' ann@a.test. It accepted the message for bob@a.test'],
  ['a.test responded with status 404 to the request for a document.', ''],
  ['The request to the MCP server a.test failed: Request timed out', ''],
  ['The bank responded with 200 items: too many', ''],
])('keeps %j without %j', (kept, response) => {
  expect(withoutResponse(kept + response)).toBe(kept);
});

it("replaces a reason phrase of the server's own", () => {
  expect(withoutResponse('PUT a.test responded with 404 No Ann Roth')).toBe(
    'PUT a.test responded with 404 Not Found',
  );
});
