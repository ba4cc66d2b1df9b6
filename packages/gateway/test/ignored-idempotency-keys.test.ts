// Messages and signals accept the header `Idempotency-Key`, which has no effect on them.
import { expect, it, vi } from 'vitest';
import { broadcastSignal } from '../src/commands/broadcast-signal.js';
import { correlateMessage } from '../src/commands/correlate-message.js';
import { publishMessage } from '../src/commands/publish-message.js';
import { DEFAULT_SETTINGS } from '../src/default-settings.js';

const ACCESS = { maskedVariables: [], permissions: { kind: 'all' } };
const REQUEST = {
  name: 'paid',
  signalName: 'paid',
  correlationKey: '',
  messageId: '',
  timeToLiveMs: 0,
  variables: '',
};

it.each(Object.entries({ publishMessage, correlateMessage, broadcastSignal }))(
  '%s is sent each time, and the gateway warns once',
  async (_, command) => {
    const send = vi.fn(async () => ({ key: 1, value: {} }));
    const services = {
      commands: { partitionOfMessage: () => 1, nextPartition: () => 1, sendTo: send },
      tenants: { ofRequest: () => '<default>' },
      settings: DEFAULT_SETTINGS,
      logger: { warn: vi.fn() },
    };
    const execute = (idempotencyHeader) =>
      command.execute(REQUEST, { access: ACCESS, idempotencyHeader }, services);

    await execute(undefined);
    expect(services.logger.warn).not.toHaveBeenCalled();
    await execute('order-1');
    await execute('order-1');

    expect(send).toHaveBeenCalledTimes(3);
    expect(services.logger.warn.mock.calls).toEqual([
      [{}, expect.stringMatching(/Idempotency-Key is ignored.*messageId/)],
    ]);
  },
);
