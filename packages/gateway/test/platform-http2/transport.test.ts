/** The tests of `../transport.test.ts` over the platform's HTTP/2. */
process.env['GREVY_HTTP2'] = 'platform';
await import('../transport.test.js');
