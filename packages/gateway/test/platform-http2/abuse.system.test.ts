/** The tests of `../abuse.system.test.ts` over the platform's HTTP/2. */
process.env['GREVY_HTTP2'] = 'platform';
await import('../abuse.system.test.js');
