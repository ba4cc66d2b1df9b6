/** Exports the code that `grevy notifications test` needs, without loading the server. */
export { sendTestNotification } from '@grevy/notifications/test-notification';
export { isEmailAddress } from './email-address.js';
