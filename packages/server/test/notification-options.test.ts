// The settings of notifications: what they become, what stops the start, and that no secret is shown.
import { expect, test } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const EMAIL = {
  GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://mail.example.com',
  GREVY_NOTIFICATIONS_EMAIL_FROM: 'tasks@example.com',
  GREVY_MONITOR_SIGNIN_SERVERADDRESS: 'https://example.com/',
};

const load = (environment: object) => loadConfiguration({ environment: { ...EMAIL, ...environment } });

test('without a URL there are no notifications', () => {
  expect(load({ GREVY_NOTIFICATIONS_EMAIL_URL: '' }).server.notifications).toBeUndefined();
});

test('the settings become channels, events, addresses and the address of the links', () => {
  const { notifications } = load({
    GREVY_NOTIFICATIONS_EMAIL_FROM: '"Expenses, Inc." <tasks@example.com>',
    GREVY_NOTIFICATIONS_EMAIL_GROUPADDRESSES: 'sales = sales@example.com, cn=it=it@example.com',
    GREVY_NOTIFICATIONS_WEBHOOK_URL: 'https://chat.example.com/hook',
    GREVY_NOTIFICATIONS_EMAIL_EHLONAME: 'out.example.com',
    GREVY_NOTIFICATIONS_EVENTS: 'Overdue, new',
    SERVER_SERVLET_CONTEXTPATH: '/grevy',
  }).server;

  expect(notifications).toMatchObject({
    channels: [
      {
        kind: 'email',
        server: { ehloName: 'out.example.com' },
        from: { name: 'Expenses, Inc.', address: 'tasks@example.com' },
      },
      { kind: 'webhook' },
    ],
    events: ['overdue', 'new'],
    language: 'en',
    tasklistUrl: 'https://example.com/grevy/tasklist',
    groupAddresses: [
      { name: 'sales', address: 'sales@example.com' },
      { name: 'cn=it', address: 'it@example.com' },
    ],
  });
});

test.each([
  ['smtp://mail.example.com:25', { port: 25, tls: 'opportunistic', credentials: undefined }],
  [
    'smtp://a%40b:p%2Fw@mail.example.com',
    { port: 587, tls: 'required', credentials: { username: 'a@b', password: 'p/w' } },
  ],
  ['smtp://a:b@127.0.0.1.example.com', { tls: 'required' }],
  ['smtp://a:b@localhost:1025', { tls: 'opportunistic' }],
  ['smtp://a:b@[::1]:1025', { host: '::1', tls: 'opportunistic' }],
  ['smtps://a:b@mail.example.com', { port: 465, tls: 'implicit' }],
])('%s is the mail server %j', (url, server) => {
  expect(load({ GREVY_NOTIFICATIONS_EMAIL_URL: url }).server.notifications.channels[0].server).toMatchObject(
    server,
  );
});

test.each([
  [{ GREVY_NOTIFICATIONS_EMAIL_URL: 'imap://a:hunter2@mail.example.com' }, 'email.url: expected smtp://'],
  [{ GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://a:hunter2/x@mail.example.com' }, 'Percent-encode'],
  [{ GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://a:hunter2%@mail.example.com' }, 'Percent-encode'],
  [
    { GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://a:hunter2@mail.example.com?ignoreTLS=true' },
    'nothing after the port',
  ],
  [{ GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://' }, 'email.url: expected smtp://'],
  [{ GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://a@mail.example.com' }, 'email.url: expected smtp://'],
  [{ GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://:hunter2@mail.example.com' }, 'email.url: expected smtp://'],
  [{ GREVY_NOTIFICATIONS_EMAIL_GROUPADDRESSES: 'sales=nobody' }, 'groupAddresses: expected entries'],
  [
    {
      GREVY_NOTIFICATIONS_WEBHOOK_URL: 'https://chat.example.com',
      GREVY_NOTIFICATIONS_WEBHOOK_AUTHORIZATION: 'hunter2\nHost: a',
    },
    'expected one line of ASCII characters',
  ],
  [{ GREVY_NOTIFICATIONS_EMAIL_FROM: '' }, 'email.from: expected a sender'],
  [{ GREVY_NOTIFICATIONS_EMAIL_USERADDRESSES: 'ana@example.com' }, 'userAddresses: expected entries'],
  [{ GREVY_NOTIFICATIONS_WEBHOOK_URL: 'chat.example.com/hunter2' }, 'webhook.url: expected a URL'],
  [{ GREVY_NOTIFICATIONS_EVENTS: 'new,completed' }, 'expected one of new, assigned, overdue'],
  [{ GREVY_NOTIFICATIONS_LANGUAGE: 'fr' }, 'expected one of en, de'],
  [{ GREVY_NOTIFICATIONS_EMAIL_PASSWORD: 'hunter2' }, 'is about notifications and is not supported'],
  [
    { GREVY_NOTIFICATION_WEBHOOK_URL: 'https://chat.example.com/hunter2' },
    'Did you mean grevy.notifications.webhook.url?',
  ],
  [{ GREVY_MONITOR_SIGNIN_SERVERADDRESS: '' }, 'Set grevy.monitor.signIn.serverAddress'],
  [{ GREVY_MONITOR_SIGNIN_SERVERADDRESS: 'http://0.0.0.0:8080' }, 'Set grevy.monitor.signIn.serverAddress'],
  [{ GREVY_NOTIFICATIONS_EMAIL_EHLONAME: 'my host' }, 'expected a host name'],
  [{ GREVY_READMODEL_ENABLED: 'false' }, 'need the read model'],
])('%j stops the start', (environment, message) => {
  expect(() => load(environment)).toThrow(message);
  expect(() => load(environment)).not.toThrow('hunter2');
});

test('the effective settings show no secret', () => {
  const { effective } = load({
    GREVY_NOTIFICATIONS_EMAIL_URL: 'smtp://a:hunter2@mail.example.com',
    GREVY_NOTIFICATIONS_WEBHOOK_URL: 'https://chat.example.com/hooks/hunter2',
    GREVY_NOTIFICATIONS_WEBHOOK_SECRET: 'hunter2',
    GREVY_NOTIFICATIONS_WEBHOOK_AUTHORIZATION: 'Bearer hunter2',
  });

  expect(JSON.stringify(effective)).toContain('tasks@example.com');
  expect(JSON.stringify(effective)).not.toContain('hunter2');
});

test('OAuth needs TLS to both servers and a user without a password, and its secrets are not shown', () => {
  const withOAuth = (url: string, tokenUrl = 'https://login.example.com/token') =>
    load({
      GREVY_NOTIFICATIONS_EMAIL_URL: url,
      GREVY_NOTIFICATIONS_EMAIL_OAUTH_TOKENURL: tokenUrl,
      GREVY_NOTIFICATIONS_EMAIL_OAUTH_CLIENTID: 'id',
      GREVY_NOTIFICATIONS_EMAIL_OAUTH_CLIENTSECRET: 'hush',
      GREVY_NOTIFICATIONS_EMAIL_OAUTH_REFRESHTOKEN: 'hush',
    });
  const { server, effective } = withOAuth('smtp://a%40b@mail.example.com');

  expect(server.notifications.channels[0].server).toMatchObject({
    tls: 'required',
    oauth: { username: 'a@b' },
  });
  expect(JSON.stringify(effective)).not.toContain('hush');
  expect(() => withOAuth('smtp://a:b@mail.example.com')).toThrow('a user and no password');
  expect(() => withOAuth('smtp://a@mail.example.com', 'http://login.example.com')).toThrow('https://');
});

const withOAuthClient = (fields: object, url = 'smtp://a@mail.example.com') =>
  load({
    GREVY_NOTIFICATIONS_EMAIL_URL: url,
    ...Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [
        `GREVY_NOTIFICATIONS_EMAIL_OAUTH_${name.toUpperCase()}`,
        value,
      ]),
    ),
  }).server.notifications.channels[0].server.oauth;
const CLIENT = { tokenUrl: 'https://login.example.com', clientId: 'id' };

test.each([
  { ...CLIENT, refreshToken: 'hush' },
  { ...CLIENT, tokenUrl: 'http://localhost:9000/token', clientSecret: 'hush', scope: 'mail' },
])('%j is an OAuth client', (fields) => {
  expect(withOAuthClient(fields)).toEqual({ ...fields, username: 'a' });
});

test.each([
  [{ clientId: 'id' }, undefined, 'oauth.tokenUrl: expected'],
  [{ ...CLIENT, tokenUrl: 'ftp://localhost' }, undefined, 'oauth.tokenUrl: expected'],
  [{ tokenUrl: CLIENT.tokenUrl, clientSecret: 'hush' }, undefined, 'oauth.clientId: expected'],
  [CLIENT, undefined, 'oauth.clientSecret: expected'],
  [{ ...CLIENT, clientSecret: 'hush' }, 'smtp://mail.example.com', 'a user and no password'],
])('OAuth with %j and the URL %s stops the start', (fields, url, message) => {
  expect(() => withOAuthClient(fields, url)).toThrow(message);
});

test('the links have the path of the server address, which a proxy may have added', () => {
  const { notifications } = load({ GREVY_MONITOR_SIGNIN_SERVERADDRESS: 'https://example.com/flows/' }).server;
  expect(notifications.tasklistUrl).toBe('https://example.com/flows/tasklist');
});

test('alerts are off by default, and are switched on for each channel', () => {
  expect(load({}).server.notifications.alerts).toBeUndefined();
  const { notifications } = load({
    GREVY_NOTIFICATIONS_EVENTS: 'none',
    GREVY_NOTIFICATIONS_EMAIL_ALERTS: 'deadlines,deadlines',
    GREVY_NOTIFICATIONS_EMAIL_ALERTRECIPIENTS: 'ops@example.com, <default> = ana@example.com',
    GREVY_NOTIFICATIONS_WEBHOOK_URL: 'https://chat.example.com',
  }).server;
  expect(notifications).toMatchObject({
    events: [],
    alerts: {
      kindsByChannel: { email: ['deadlines'], webhook: [] },
      recipients: [
        { tenantId: undefined, address: 'ops@example.com' },
        { tenantId: '<default>', address: 'ana@example.com' },
      ],
    },
  });
});

test.each([
  ['WEBHOOK_ALERTS', 'all', 'it needs grevy.notifications.webhook.url'],
  ['EMAIL_ALERTS', 'all', 'set both'],
  ['EMAIL_ALERTRECIPIENTS', 'ops@example.com', 'set both'],
  ['EMAIL_ALERTRECIPIENTS', '=ops@example.com', 'expected entries such as'],
])('%s=%s could send no alert, and stops the start', (name, value, message) => {
  expect(() => load({ [`GREVY_NOTIFICATIONS_${name}`]: value })).toThrow(message);
});
