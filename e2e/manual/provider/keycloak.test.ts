// The tests of `../application.test.ts`, with Keycloak and the realm file of its guide.
process.env['GREVY_TEST_SIGN_IN'] = 'keycloak';
await import('../application.test.js');
