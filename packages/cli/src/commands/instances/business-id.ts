/** `grevy business-id`: gives a running process instance its business id. */
import { GREVY_CLIENT, withClient, type GatewayOptions } from '../../terminal/gateway-options.js';
import { keyArgument } from '../../terminal/key-argument.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { formatText } from '../../terminal/format-text.js';

export async function assignBusinessId(
  key: string,
  businessId: string,
  gateway: GatewayOptions,
  options: OutputOptions,
): Promise<void> {
  const assignment = { processInstanceKey: keyArgument(key), businessId };
  await withClient(gateway, GREVY_CLIENT, (client) => client.assignProcessInstanceBusinessId(assignment));
  printResult(options, `Process instance ${key} has the business id ${formatText(businessId)}`, assignment);
}
