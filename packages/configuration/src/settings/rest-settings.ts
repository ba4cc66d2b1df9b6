/** The API `/v2`, and the monitor on its port. `server.ssl` is what Camunda 8.8 calls the TLS of this port. */
import { MAX_PORT } from '../limits.js';
import { choice, integer, list, optionalText, toggle } from '../values/setting-types.js';

export const REST_SETTINGS = {
  'grevy.rest.enabled': toggle({
    default: true,
    documentation: 'Whether the API `/v2` is served.',
  }),
  'grevy.rest.host': optionalText({
    documentation:
      'Address to listen on for the API `/v2`; that of the flag `--host`, else only this machine (127.0.0.1), by default.',
  }),
  'grevy.rest.port': integer({
    default: 8080,
    min: 0,
    max: MAX_PORT,
    alias: '--rest-port',
    documentation:
      'Port of the API `/v2`; 0 takes any free one. Where nobody has set it, the next free one is used if it is taken.',
  }),
  'grevy.rest.hostNames': list({
    field: 'rest.hostNames',
    documentation:
      'Names under which clients reach the API, besides localhost and addresses. Other names are refused as long as callers need no sign-in.',
  }),
  'grevy.rest.maskedVariables': list({
    documentation:
      'Names of variables whose values the API `/v2` and the monitor do not show; `*` stands for any characters. Workers get them all the same.',
  }),
  'grevy.rest.readOnly': toggle({
    field: 'rest.isReadOnly',
    default: false,
    alias: '--read-only',
    documentation: 'Whether the API `/v2` refuses everything that changes something.',
  }),
  'server.ssl.enabled': toggle({
    default: true,
    documentation:
      'Whether the API `/v2` and the monitor are served over TLS once `server.ssl.certificate` is named.',
  }),
  'server.ssl.certificate': optionalText({
    documentation: 'PEM file with the certificate chain of the API `/v2` and the monitor.',
  }),
  'server.ssl.certificatePrivateKey': optionalText({
    documentation: 'PEM file with the private key (PKCS #8) of this certificate.',
  }),
  'server.ssl.clientAuth': choice(['none', 'want', 'need'], {
    default: 'none',
    documentation:
      '`need`: clients must present a certificate signed by an authority in `server.ssl.trustCertificate`.',
  }),
  'server.ssl.trustCertificate': optionalText({
    documentation: 'PEM file of authorities that sign the certificates of clients.',
  }),
  'grevy.monitor.enabled': toggle({
    default: true,
    alias: '--no-monitor',
    documentation: 'Whether the monitor is served under `/operate`, on the port of the API `/v2`.',
  }),
  'grevy.monitor.signIn.clientId': optionalText({
    documentation:
      'Id of the monitor as a client of the issuer of tokens. With it, people sign in to the monitor where the authentication mode is `identity`.',
  }),
  'grevy.monitor.signIn.clientSecret': optionalText({
    documentation: 'Secret of that client; a public client has none.',
  }),
  'grevy.monitor.signIn.scopes': list({
    documentation: 'Scopes that the monitor asks for; by default `openid` and `profile`.',
  }),
  'grevy.monitor.signIn.serverAddress': optionalText({
    documentation:
      'Address of this server for browsers, such as `https://grevy.example.com`; by default the one that the browser has asked for.',
  }),
  'grevy.rest.roles.claim': optionalText({
    documentation:
      'Claim of tokens with the roles of a caller, of the API `/v2` and of the gRPC port; dots reach into objects, as in `realm_access.roles`. Without it, every token may do everything.',
  }),
  'grevy.rest.roles.viewer': list({
    documentation: 'Names of the role that only looks, as they stand in that claim; by default `viewer`.',
  }),
  'grevy.rest.roles.operator': list({
    documentation: 'The same for the role that starts, repairs and ends instances; by default `operator`.',
  }),
  'grevy.rest.roles.admin': list({
    documentation: 'The same for the role that also deploys and deletes; by default `admin`.',
  }),
};
