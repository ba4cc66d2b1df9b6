// `grevy create` with an idempotency key that has started an instance before, against a real gateway.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { expect, it, onTestFinished } from 'vitest';

it('prints the original result, and says on standard error that nothing was started', async () => {
  const server = await startEmbeddedApi({ isReadable: false });
  onTestFinished(() => server.stop());
  await deployed(server, modelToXml('process order\n start: startEvent'), 'order.bpmn');

  for (const format of [[], ['--json']]) {
    const key = `order-${format.length}`;
    const create = () =>
      run('grevy', [
        'create',
        'order',
        '--idempotency-key',
        key,
        '--address',
        server.gatewayAddress,
        ...format,
      ]);
    const first = await create();

    expect(first).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await create()).toEqual({
      ...first,
      stderr: expect.stringMatching(/has started this instance earlier.*grevy instance \d+\n$/),
    });
  }
});
