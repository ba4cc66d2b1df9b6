/** The API `/v2`, and the monitor on its port. `server.ssl` is what Camunda 8.8 calls the TLS of this port. */
import { MAX_PORT } from '../limits.js';
import { choice, integer, list, optionalText, toggle } from '../values/setting-types.js';

export const REST_SETTINGS = {
  'grevy.rest.enabled': toggle({
    default: true,
    documentation: 'Whether the REST API is served.',
  }),
  'grevy.rest.host': optionalText({
    documentation:
      'Address of the REST API and the monitor. Defaults to `--host`, or else 127.0.0.1; in a container 0.0.0.0, if `grevy.rest.privateHostNames` is on, or the compatibility is 8.9 or later and callers sign in.',
  }),
  'grevy.rest.port': integer({
    field: 'rest.port',
    default: 8080,
    min: 0,
    max: MAX_PORT,
    alias: '--rest-port',
    documentation:
      'Port of the REST API and the monitor; 0 picks a free one. If it is not set and the default is taken, the next free port is used.',
  }),
  'grevy.rest.hostNames': list({
    field: 'rest.hostNames',
    documentation:
      'Names under which clients reach the API and the management port, besides localhost and addresses. The API rejects other names unless callers need a token. The management port also accepts private names, and any name from probes and scrapers, unless it listens on loopback.',
  }),
  'grevy.rest.privateHostNames': toggle({
    field: 'rest.acceptsPrivateNames',
    default: false,
    documentation:
      'Whether other containers may reach the API under their names for it: names without a dot, or below `.svc`, `.local`, `.internal` and `.home.arpa`. It is on if the API is declared unprotected, or `server.address` is its address.',
  }),
  'grevy.rest.maskedVariables': list({
    field: 'rest.maskedVariables',
    documentation:
      'Names of variables whose values the REST API and the monitor hide; `*` is a wildcard. Workers still get the values.',
  }),
  'grevy.rest.readOnly': toggle({
    field: 'rest.isReadOnly',
    default: false,
    alias: '--read-only',
    documentation: 'Whether the REST API rejects every request that changes something.',
  }),
  'camunda.mcp.enabled': toggle({
    field: 'rest.hasMcp',
    default: false,
    alias: '--mcp',
    documentation:
      'Whether AI agents can use the MCP servers at `/mcp/cluster` and `/mcp/processes` on the port of the REST API.',
  }),
  'server.servlet.contextPath': optionalText({
    documentation: 'Prefix of all paths on the REST port, such as `/orchestration`.',
  }),
  'server.ssl.enabled': toggle({
    default: true,
    documentation: 'Whether the REST API and the monitor use TLS when `server.ssl.certificate` is set.',
  }),
  'server.ssl.certificate': optionalText({
    documentation: 'PEM file with the certificate chain of the REST API and the monitor.',
  }),
  'server.ssl.certificatePrivateKey': optionalText({
    documentation: 'PEM file with the private key (PKCS #8) of this certificate.',
  }),
  'server.ssl.clientAuth': choice(['none', 'want', 'need'], {
    default: 'none',
    documentation:
      'With `need`, clients must present a certificate signed by a CA in `server.ssl.trustCertificate`.',
  }),
  'server.ssl.trustCertificate': optionalText({
    documentation: 'PEM file with the certificate authorities of client certificates.',
  }),
  'grevy.monitor.enabled': toggle({
    default: true,
    alias: '--no-monitor',
    documentation:
      'Whether the monitor is served at `/operate`, the task list at `/tasklist` and the admin page at `/admin`, on the REST port.',
  }),
  'grevy.monitor.signIn.clientId': optionalText({
    documentation:
      'OpenID Connect client ID of the monitor. It enables sign-in when the authentication mode is `identity`.',
  }),
  'grevy.monitor.signIn.clientSecret': optionalText({
    documentation: 'Secret of that client; a public client has none.',
  }),
  'grevy.monitor.signIn.scopes': list({
    documentation: 'Scopes that the monitor requests; by default `openid` and `profile`.',
  }),
  'grevy.monitor.signIn.serverAddress': optionalText({
    documentation:
      'Public URL of this server, such as `https://example.com/grevy`, with or without sign-in. Defaults to the URL that the browser requested.',
  }),
  'grevy.monitor.signIn.providerLogoutEnabled': toggle({
    default: true,
    documentation:
      'Whether signing out ends the session at the provider too, in the authentication mode `identity`.',
  }),
  'grevy.monitor.signIn.sessionSecret': optionalText({
    documentation:
      'A string of at least 16 characters that seals session cookies; give all gateways the same one. Defaults to the cluster secret, else the client secret, else a secret that the installation creates at its first start.',
  }),
  'grevy.tasklist.groupsClaim': optionalText({
    documentation:
      'Token claim with the groups whose tasks a person is offered; use dots for nested claims. Defaults to `groups`.',
  }),
  'grevy.tasklist.formOrigins': list({
    documentation:
      'Origins whose images and pages forms may show, such as `https://intranet.example.com`. All others are blocked.',
  }),
  'grevy.rest.roles.claim': optionalText({
    documentation:
      'Token claim with the caller’s roles, for REST and gRPC; use dots for nested claims, as in `realm_access.roles`. Without it, every token may do everything.',
  }),
  'grevy.rest.roles.viewer': list({
    documentation: 'Claim values that grant the read-only role. Defaults to `viewer`.',
  }),
  'grevy.rest.roles.operator': list({
    documentation:
      'Claim values that grant the role that starts, repairs and cancels instances. Defaults to `operator`.',
  }),
  'grevy.rest.roles.admin': list({
    documentation: 'Claim values that grant the role that also deploys and deletes. Defaults to `admin`.',
  }),
};
