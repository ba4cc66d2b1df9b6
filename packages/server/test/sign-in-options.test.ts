// What the start says about endpoints that are configured instead of discovered.
import { expect, it } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const OIDC = 'CAMUNDA_SECURITY_AUTHENTICATION_OIDC';
const URL = 'http://127.0.0.1:1';

it.each([
  ['ENDSESSIONENDPOINTURI', 'endSessionEndpointUri is not set'],
  ['ISSUER', 'issuer is not set'],
])('warns while %s is missing', (name, warning) => {
  const noticesWith = (...names: string[]) => {
    const given = ['CLIENTID', 'JWKSETURI', 'AUTHORIZATIONURI', 'TOKENURI', ...names].map((each) => [
      `${OIDC}_${each}`,
      URL,
    ]);
    const environment = { CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'oidc', ...Object.fromEntries(given) };
    return loadConfiguration({ environment }).notices.join();
  };

  expect(noticesWith()).toContain(warning);
  expect(noticesWith(name)).not.toContain(warning);
  expect(noticesWith('ISSUERURI')).not.toContain(warning);
});
