// The tests of `../admin-dialogs.test.ts`, with people who sign in at a provider.
process.env['GREVY_TEST_SIGN_IN'] = 'provider';
await import('../admin-dialogs.test.js');
