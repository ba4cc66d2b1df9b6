/** The tests of `../connection-churn.test.ts` over our own framing of HTTP/2. */
process.env['GREVY_HTTP2'] = 'own';
await import('../connection-churn.test.js');
