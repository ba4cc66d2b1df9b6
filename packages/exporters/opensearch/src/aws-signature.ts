/** Signs requests to Amazon OpenSearch Service with the credentials of an AWS user or role (spec 04 §C). */
import type { SignRequest } from '@grevy/exporter-elasticsearch';
import type { ExporterConfiguration } from '@grevy/exporter-api';
import { type AwsCredentials, defaultAwsCredentials } from '@grevy/runtime/aws';
import { AwsV4Signer } from 'aws4fetch';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns the function that signs requests, or undefined unless `aws.enabled` is set.
 * @throws {Error} if no region is configured
 */
export function awsSignature(
  configuration: ExporterConfiguration,
  environment: Environment,
): SignRequest | undefined {
  const { aws } = configuration.instantiate({
    aws: { enabled: false, serviceName: 'es', region: environment['AWS_REGION'] ?? '' },
  });
  if (!aws.enabled) return undefined;
  if (aws.region === '')
    throw new Error(
      "Expected argument 'aws.region' or the variable AWS_REGION to name the region of the server.",
    );
  const provider = defaultAwsCredentials(aws.region);
  return async (url, { method, body }, headers) => {
    const signer = new AwsV4Signer({
      method,
      url: url.href,
      headers,
      body,
      ...(keysOf(environment) ?? (await provider.get())),
      service: aws.serviceName,
      region: aws.region,
    });
    const signed = await signer.sign();
    signed.headers.forEach((value, name) => {
      if (name !== 'host') headers[name] = value;
    });
  };
}

/** Reads AWS keys from the environment. If they are set, the credential provider need not be loaded. */
function keysOf(environment: Environment): AwsCredentials | undefined {
  const {
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_SESSION_TOKEN: sessionToken,
  } = environment;
  if (!accessKeyId || !secretAccessKey) return undefined;
  return { accessKeyId, secretAccessKey, ...(sessionToken ? { sessionToken } : {}) };
}
