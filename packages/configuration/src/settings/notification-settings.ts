/** Notifications of user tasks and alerts, by e-mail and by webhook. Each channel is switched on by its URL. */
import { PROBLEM_KINDS } from '@grevy/protocol';
import { choice, choices, duration, list, optionalText } from '../values/setting-types.js';
import { inTopic } from '../values/setting.js';

export const NOTIFICATION_SETTINGS = inTopic('notifications', {
  'grevy.notifications.events': choices(['new', 'assigned', 'overdue'], {
    field: 'notifications.events',
    scope: 'node',
    documentation: 'The user task events that people are notified of, or `none`.',
  }),
  'grevy.notifications.language': choice(['en', 'de'], {
    field: 'notifications.language',
    default: 'en',
    scope: 'node',
    documentation: 'Language of the notifications.',
  }),
  'grevy.notifications.email.url': optionalText({
    scope: 'node',
    documentation:
      'The mail server, as `smtp://user:password@host:587` or `smtps://…`. It switches e-mail on, and needs `grevy.notifications.email.from` and, for the links, `grevy.monitor.signIn.serverAddress`.',
  }),
  'grevy.notifications.email.from': optionalText({
    scope: 'node',
    documentation: 'The sender, as `tasks@example.com` or `Expenses <tasks@example.com>`.',
  }),
  'grevy.notifications.email.ehloName': optionalText({
    scope: 'node',
    documentation:
      'The name with which Grevy greets the mail server. By default it is the host name if that is fully qualified, and otherwise the domain of the sender.',
  }),
  'grevy.notifications.email.oauth.tokenUrl': optionalText({
    scope: 'node',
    documentation:
      'The OAuth token endpoint. With it, the user in `grevy.notifications.email.url` signs in with an access token instead of a password.',
  }),
  'grevy.notifications.email.oauth.clientId': optionalText({
    scope: 'node',
    documentation: 'The ID of the OAuth client.',
  }),
  'grevy.notifications.email.oauth.clientSecret': optionalText({
    scope: 'node',
    documentation: 'The secret of the OAuth client.',
  }),
  'grevy.notifications.email.oauth.refreshToken': optionalText({
    scope: 'node',
    documentation:
      'A refresh token of the user. Without one, tokens are requested with the client credentials.',
  }),
  'grevy.notifications.email.oauth.scope': optionalText({
    scope: 'node',
    documentation: 'The scopes of the token, separated by spaces.',
  }),
  'grevy.notifications.email.userAddresses': list({
    scope: 'node',
    documentation:
      'Addresses of users, each as `username=address`. They take precedence over the addresses that Grevy has stored.',
  }),
  'grevy.notifications.email.groupAddresses': list({
    scope: 'node',
    documentation:
      'Addresses of groups, each as `groupId=address`. Mail for such a group goes to this address instead of to each member.',
  }),
  'grevy.notifications.webhook.url': optionalText({
    scope: 'node',
    documentation:
      'The URL to which notifications are posted. It switches the webhook on, and needs `grevy.monitor.signIn.serverAddress` for the links.',
  }),
  'grevy.notifications.webhook.format': choice(['json', 'slack', 'teams', 'google-chat', 'mattermost'], {
    default: 'json',
    scope: 'node',
    documentation: 'The format of the webhook’s requests: `json` for programs, or that of a chat.',
  }),
  'grevy.notifications.webhook.secret': optionalText({
    scope: 'node',
    documentation:
      'Secret with which the webhook’s requests are signed: `whsec_` followed by a key in base64, or any string.',
  }),
  'grevy.notifications.webhook.authorization': optionalText({
    scope: 'node',
    documentation: 'Value of the `Authorization` header in the requests of the webhook.',
  }),
  'grevy.notifications.email.alerts': choices(PROBLEM_KINDS, {
    isOffByDefault: true,
    scope: 'node',
    documentation: `The alerts that are sent by e-mail: \`all\`, or some of \`${PROBLEM_KINDS.join('`, `')}\`.`,
  }),
  'grevy.notifications.email.alertRecipients': list({
    scope: 'node',
    documentation:
      'Who gets the alerts. Write `address` for the alerts of all tenants, or `tenantId=address` for those of one.',
  }),
  'grevy.notifications.webhook.alerts': choices(PROBLEM_KINDS, {
    isOffByDefault: true,
    scope: 'node',
    documentation:
      'The alerts that are posted to the webhook, for all tenants. It takes the same values as `grevy.notifications.email.alerts`.',
  }),
  'grevy.notifications.alerts.checkInterval': duration({
    default: '15s',
    min: 100,
    max: 3_600_000,
    scope: 'node',
    documentation: 'The time between two checks of the conditions of alerts.',
  }),
  'grevy.notifications.alerts.unservedAfter': duration({
    default: '3m',
    min: 0,
    scope: 'node',
    documentation:
      'How long a problem that may end by itself must last before an alert fires, such as jobs without a worker or an inbound connector that is not running. Workers have this long to reconnect after a restart.',
  }),
  'grevy.notifications.alerts.clearAfter': duration({
    default: '5m',
    min: 0,
    scope: 'node',
    documentation: 'How long a condition must be gone before its alert clears.',
  }),
});
