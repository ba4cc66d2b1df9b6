/** The tests of `../tls.test.ts` over the platform's HTTP/2. */
process.env['GREVY_HTTP2'] = 'platform';
await import('../tls.test.js');
