/**
 * Adds warnings to `grevy set variables` if mapped inputs or loop items keep a variable's old value. The gRPC call cannot report
 * that, so the warnings come from the REST API.
 */
import type { VariableEditsResult } from '@grevy/api';
import { REST_PROBE_TIMEOUT_MS } from '../../limits.js';
import { RestFailure } from '../../rest/rest-client.js';
import { restClientOf } from '../../rest/with-rest.js';
import { formatText } from '../../terminal/format-text.js';
import { gatewayOptions } from '../../terminal/gateway-options.js';
import { hasRestApi } from '../../terminal/same-server.js';
import { singleKey } from '../../zbctl/arguments.js';
import { setVariables } from '../../zbctl/set-variables.js';
import { editedVariablesOf } from '../../zbctl/variables.js';
import { type Invocation, type ZbctlCommand, ZbctlFailure } from '../../zbctl/zbctl-command.js';
import { formatKept } from './edit-report.js';

export const setVariablesWithWarnings: ZbctlCommand = {
  ...setVariables,
  prepare: (args) => {
    const run = setVariables.prepare(args);
    return async (invocation) => {
      const variables = editedVariablesOf(invocation.flags);
      const warnings = await warningsFor(singleKey(args), variables, invocation).catch(withoutWarnings);
      await run(invocation);
      for (const warning of warnings) process.stderr.write(`${formatText(warning)}\n`);
    };
  },
};

/**
 * Handles a failure of the REST request that looks for warnings. Most failures are ignored, because the command must also work
 * without the REST API. The function throws only if the server reports that a variable contains the placeholder of a masked
 * value. The following gRPC call would store that placeholder as the real value.
 */
function withoutWarnings(error: unknown): readonly string[] {
  if (error instanceof RestFailure && error.reason?.kind === 'UNRESOLVED_PLACEHOLDER')
    throw new ZbctlFailure(error.message);
  return [];
}

async function warningsFor(
  key: string,
  variables: string,
  { flags, client }: Invocation,
): Promise<readonly string[]> {
  if (!(await hasRestApi(gatewayOptions(flags), client, REST_PROBE_TIMEOUT_MS))) return [];
  const { kept, hasMoreKept } = await restClientOf(flags, client).sendText<VariableEditsResult>(
    'POST',
    `/grevy/element-instances/${key}/variable-edits/dry-run`,
    // The gRPC call refreshes nothing and rejects nothing, so its dry run must not either.
    `{"variables":${variables},"local":${flags.isOn('local')},"refreshCopies":false,"force":true}`,
  );
  return formatKept(kept, hasMoreKept, false);
}
