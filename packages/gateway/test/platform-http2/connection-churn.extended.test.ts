/** The tests of `../connection-churn.extended.test.ts` over the platform's HTTP/2. */
process.env['GREVY_HTTP2'] = 'platform';
await import('../connection-churn.extended.test.js');
