// The notifications of `../signed-in.test.ts`, with people who sign in at a provider.
import { describeFailover } from '../shared-failover.js';

process.env['GREVY_TEST_SIGN_IN'] = 'provider';
const { notifications } = await import('../notifications.js');

describeFailover({ features: [notifications] });
