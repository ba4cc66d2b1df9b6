// The reference models of the BPMN Model Interchange Working Group, deployed to a real server: each is accepted, and then
// its processes start, or refused with the rules that it breaks.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BPMN_MIWG, miwgModelNames } from '@grevy/test-support/repository/public-data.mjs';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { type RunningServer, startWithoutHistory } from '@grevy/test-support/server/running-server';

const { folder, isMissing } = BPMN_MIWG;
const files = miwgModelNames();

interface Deployed {
  readonly deployments: readonly { readonly process: { readonly bpmnProcessId: string } }[];
}

describe.skipIf(isMissing)('models of the BPMN MIWG on a server', () => {
  let server: RunningServer;
  let calls: GatewayCalls;
  const started: string[] = [];

  beforeAll(async () => {
    server = await startWithoutHistory();
    calls = new GatewayCalls(server.address);
  });

  afterAll(async () => {
    calls.close();
    await server.stop('SIGKILL');
  });

  it.each(files)('%s', async (name) => {
    const resources = [{ name, content: readFileSync(join(folder, name)) }];
    const answer = await calls.call('DeployResource', { resources }).catch((error: unknown) => error);
    if (answer instanceof Error) {
      expect(answer).toMatchObject({ code: status.INVALID_ARGUMENT });
      expect(answer.message).toMatch(new RegExp(`'${name}': - Element: [^]*    - ERROR: `));
      return;
    }
    for (const { process } of (answer as unknown as Deployed).deployments) {
      const { bpmnProcessId } = process;
      const created = await calls.call('CreateProcessInstance', {
        bpmnProcessId,
        version: -1,
        variables: '{}',
      });
      started.push(String(created['processInstanceKey']));
    }
  });

  it('has started the executable ones', () => {
    expect(started.length).toBeGreaterThan(0);
  });
});
