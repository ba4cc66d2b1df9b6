/** The tests of `connection-churn.test.ts` over the platform's HTTP/2. */
process.env['GREVY_HTTP2'] = 'platform';
await import('./connection-churn.test.js');
