/** The tests of `../grpc/connection-faults.test.ts` over the platform's HTTP/2. */
process.env['GREVY_CLIENT_HTTP2'] = 'platform';
await import('../grpc/connection-faults.test.js');
