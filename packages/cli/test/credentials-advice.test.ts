import { errorMessageOf } from '@grevy/protocol/error-reason';
import { expect, it } from 'vitest';
import { credentialsAdvice } from '../src/terminal/credentials-advice.js';

it.each([
  [errorMessageOf('CREDENTIALS_INVALID'), 'CAMUNDA_BASIC_AUTH_PASSWORD'],
  [errorMessageOf('TOKEN_INVALID'), 'ZEEBE_TOKEN_AUDIENCE'],
  ['Expected bearer token at header with key [authorization], but found nothing', '--client-id'],
])('after "%s", the advice names %s', (message, setting) => {
  expect(credentialsAdvice(message)).toContain(setting);
});
