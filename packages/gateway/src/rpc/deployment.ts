/** The command of DeployResource and DeployProcess. It always goes to partition 1, which distributes the resources. */
import { type DeploymentWarnings, NO_KEY, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import { type Int64, int64OfKey } from '../grpc/int64.js';
import { type ModelFile, modelWarnings } from '../model-warnings/model-warnings.js';
import { FIRST_PARTITION } from '../routing/round-robin.js';
import type { RpcServices } from './unary-rpc.js';

interface Deployed {
  readonly key: Int64;
  readonly value: ValueOf<'DEPLOYMENT'>;
  readonly warned: DeploymentWarnings;
}

/** @throws GrpcError if the deployment is rejected */
export async function deploy(
  files: readonly ModelFile[],
  tenantId: string,
  caller: Caller,
  { commands, logger }: RpcServices,
): Promise<Deployed> {
  const resources = files.map(({ name, content }) => ({ resourceName: name, resource: content }));
  const { key, value } = await commands.sendTo(
    FIRST_PARTITION,
    {
      valueType: 'DEPLOYMENT',
      intent: 'CREATE',
      key: NO_KEY,
      value: VALUE_TYPES.DEPLOYMENT.value.create({ resources, tenantId }),
    },
    caller,
  );
  const warnings = modelWarnings(files);
  for (const { resourceName, message } of warnings) {
    // Most clients do not show trailers. In quotes, because a line break in a name would look like a line of the log.
    logger.warn({ resourceName }, `Deployed with a warning: ${JSON.stringify(message)}`);
  }
  const warned: DeploymentWarnings = warnings.length === 0 ? {} : { warnings };
  return { key: int64OfKey(key), value, warned };
}
