// Where the credentials for S3 come from. Every source is a mock on loopback (see packages/test-support/setup/no-aws-account.ts).
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { loadConfiguration } from '../src/configuration/index.js';
import { mockServer, s3Error, storeAt } from '@grevy/test-support/mocks/mock-s3';

const NO_KEYS = { accessKey: undefined, secretKey: undefined };
const EXPIRATION = '2999-01-01T00:00:00Z';

afterEach(() => void vi.unstubAllEnvs());

const roleJson = (Token: string) =>
  JSON.stringify({
    Code: 'Success',
    AccessKeyId: 'ROLE',
    SecretAccessKey: 's',
    Token,
    Expiration: EXPIRATION,
  });

function stubEnvironment(variables: Record<string, string>) {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

/** The key ID and the session token of each request to a bucket that takes the token `expired` for expired. */
async function credentialsOfTwoCalls(settings: object = NO_KEYS) {
  const seen: string[] = [];
  const { store } = await storeAt((response, { headers }) => {
    const token = headers['x-amz-security-token'];
    seen.push(`${/Credential=(\w+)/.exec(headers.authorization ?? '')?.[1]} ${token}`);
    return token === 'expired' ? s3Error(response, 400, 'ExpiredToken') : response.end();
  }, settings);
  await store.list('1');
  await store.list('2');
  return seen;
}

it('sends the session token of the settings or of the environment', async () => {
  stubEnvironment({ AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 's', AWS_SESSION_TOKEN: 'e' });
  expect(await credentialsOfTwoCalls()).toEqual(['ENV e', 'ENV e']);
  expect(await credentialsOfTwoCalls({ sessionToken: 't' })).toEqual(['tester t', 'tester t']);
});

it("caches a container's credentials, and fetches new ones when S3 says that they have expired", async () => {
  const { url, requests } = await mockServer((response, _request, count) =>
    response.end(roleJson(count === 1 ? 'expired' : 'fresh')),
  );
  stubEnvironment({ AWS_CONTAINER_CREDENTIALS_FULL_URI: url });
  expect(await credentialsOfTwoCalls()).toEqual(['ROLE expired', 'ROLE fresh', 'ROLE fresh']);
  expect(requests).toHaveLength(2);
});

it("uses an instance's role", async () => {
  const { url } = await mockServer((response, request) =>
    response.end(request.url?.endsWith('/broker') ? roleJson('i') : 'broker'),
  );
  stubEnvironment({ AWS_EC2_METADATA_SERVICE_ENDPOINT: url, AWS_EC2_METADATA_DISABLED: 'false' });
  expect(await credentialsOfTwoCalls()).toEqual(['ROLE i', 'ROLE i']);
});

it('exchanges a web identity token for a role', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-web-identity-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'token'), 'jwt');
  const { url } = await mockServer((response) =>
    response.end(`<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
      <AccessKeyId>ROLE</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>w</SessionToken>
      <Expiration>${EXPIRATION}</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`),
  );
  stubEnvironment({
    AWS_ENDPOINT_URL_STS: url,
    AWS_ROLE_ARN: 'arn:aws:iam::123456789012:role/broker',
    AWS_WEB_IDENTITY_TOKEN_FILE: join(directory, 'token'),
  });
  expect(await credentialsOfTwoCalls()).toEqual(['ROLE w', 'ROLE w']);
});

it('says what to do when there are no credentials', async () => {
  stubEnvironment({ AWS_EC2_METADATA_DISABLED: 'true' });
  await expect(credentialsOfTwoCalls()).rejects.toThrow(/^No AWS credentials were found.*a role/);
});

it('needs no keys and no region in the settings of backups, but rejects half a pair and an endpoint that is no URL', () => {
  const S3 = 'ZEEBE_BROKER_DATA_BACKUP_S3';
  const backupsOf = (more: object) =>
    loadConfiguration({
      environment: {
        ZEEBE_BROKER_DATA_BACKUP_STORE: 'S3',
        [`${S3}_BUCKETNAME`]: 'b',
        AWS_REGION: 'eu-west-1',
        ...more,
      },
    }).server.backups;
  expect(backupsOf({})).toMatchObject({ s3: { region: 'eu-west-1' } });
  expect(backupsOf({ [`${S3}_REGION`]: 'auto' })).toMatchObject({ s3: { region: 'auto' } });
  expect(() => backupsOf({ [`${S3}_ACCESSKEY`]: 'a' })).toThrow('s3.secretKey');
  expect(() => backupsOf({ [`${S3}_ENDPOINT`]: 'minio:9000' })).toThrow('must be a URL');
});

it("starts with the settings that tune Camunda's S3 client, and names them", () => {
  const environment = { ZEEBE_BROKER_DATA_BACKUP_S3_MAXCONCURRENTCONNECTIONS: '50' };
  expect(loadConfiguration({ environment }).notices).toEqual([expect.stringContaining('they tune parts')]);
});
