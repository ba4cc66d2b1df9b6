// The tests of `../expense-template.test.ts`, with people who sign in at a provider.
process.env['GREVY_TEST_SIGN_IN'] = 'provider';
await import('../expense-template.test.js');
