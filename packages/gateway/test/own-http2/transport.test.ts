/** The tests of `../transport.test.ts` over our own framing of HTTP/2. */
process.env['GREVY_HTTP2'] = 'own';
await import('../transport.test.js');
