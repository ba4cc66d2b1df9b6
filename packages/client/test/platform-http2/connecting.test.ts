/** The tests of `../grpc/connecting.test.ts` over the platform's HTTP/2. */
process.env['GREVY_CLIENT_HTTP2'] = 'platform';
await import('../grpc/connecting.test.js');
