/** The tests of `../job-streams.test.ts` over the platform's HTTP/2. */
process.env['GREVY_HTTP2'] = 'platform';
await import('../job-streams.test.js');
