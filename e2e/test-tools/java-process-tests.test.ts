// Tests written with zeebe-process-test, unmodified, against `grevy test-engine`.
import { execFile, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { javaProcessTests } from '@grevy/test-support/clients/toolchains';
import { startProgram } from '@grevy/test-support/processes/run-program';

const program = await javaProcessTests();

describe.skipIf(program === undefined)('zeebe-process-test', () => {
  let engine: ChildProcess;
  const ports = { gateway: '', control: '' };

  beforeAll(async () => {
    engine = startProgram('grevy', ['test-engine', '--port', '0', '--control-port', '0']);
    if (engine.stdout === null) throw new Error('Expected the engine to have an output');
    for await (const line of createInterface({ input: engine.stdout })) {
      const found = /^Gateway: .*:(\d+), control service: .*:(\d+)$/.exec(line);
      if (found !== null) Object.assign(ports, { gateway: found[1], control: found[2] });
      if (/.*ZeebeProcessTestEngine container has started.*/.test(line)) break;
    }
  });
  afterAll(() => {
    engine.kill();
  });

  it('drives the engine, and its assertions hold', async () => {
    const { command, args } = program ?? { command: '', args: [] };
    const model = fileURLToPath(new URL('models/shipping.bpmn', import.meta.url));

    const { stdout } = await promisify(execFile)(
      command,
      [...args, '127.0.0.1', ports.control, ports.gateway, model],
      { timeout: 120_000 },
    );

    expect(stdout.trimEnd().split('\n')).toEqual([
      'passes three days',
      'catches an error',
      'raises an incident',
      'starts anew',
      'deployments',
      'calls',
      'jobs',
      'messages',
      'timers',
    ]);
  });
});
