/** The tests of `../tls.test.ts` over our own framing of HTTP/2. */
process.env['GREVY_HTTP2'] = 'own';
await import('../tls.test.js');
