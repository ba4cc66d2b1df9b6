/**
 * The AWS credential provider reads the developer's profile and asks the machine's metadata service. Tests must reach neither: one
 * that needs a source of credentials points the provider at its own mock. A test that gives a child process an environment of
 * its own sets `AWS_EC2_METADATA_DISABLED` there, as `test-support/processes/run-program.ts` does.
 */
import { devNull } from 'node:os';

for (const name of Object.keys(process.env)) {
  if (name.startsWith('AWS_')) Reflect.deleteProperty(process.env, name);
}
Object.assign(process.env, {
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_CONFIG_FILE: devNull,
  AWS_SHARED_CREDENTIALS_FILE: devNull,
});
