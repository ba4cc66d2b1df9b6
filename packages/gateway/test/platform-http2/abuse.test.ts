/** The tests of `../abuse.test.ts` over the platform's HTTP/2. */
process.env['GREVY_HTTP2'] = 'platform';
await import('../abuse.test.js');
