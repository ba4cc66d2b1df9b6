// The third-party packages that the server and the libraries share. Each is a file of its own, which is loaded when it is needed.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { GREVY_DIST, ROOT } from './libraries.mjs';

export const SHARED_DIST = join(GREVY_DIST, 'third-party');

/** The folder of each in `third-party`, with what the sources import. */
export const SHARED_PACKAGES = {
  agent: join(ROOT, 'packages/connectors/dist/agent/providers/libraries.js'),
  'aws-credentials': '@aws-sdk/credential-provider-node',
  imapflow: 'imapflow',
  jose: 'jose',
  'json-schema': join(ROOT, 'packages/testing/dist/contract/schema-libraries.js'),
  'mcp-client': '@modelcontextprotocol/client',
  nodemailer: 'nodemailer',
  pg: 'pg',
  'postal-mime': 'postal-mime',
  protobufjs: 'protobufjs',
  yaml: 'yaml',
};

/** The names of the shared packages that a CommonJS bundle requires, directly or through others. */
export function sharedPackagesNeededBy(bundle) {
  const names = [
    ...readFileSync(bundle, 'utf8').matchAll(/require\("\.\.\/[./\w-]*?([\w-]+)\/index\.cjs"\)/g),
  ];
  return names.flatMap(([, name]) => [name, ...sharedPackagesNeededBy(join(SHARED_DIST, name, 'index.cjs'))]);
}
