// The zone of the machine, in a process of its own: the platform reads TZ when it starts.
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';

const PROGRAM = "import { systemZone } from '@grevy/runtime'; console.log(JSON.stringify(systemZone()));";

describe('the time zone of the system', () => {
  it.each([
    ['Europe/Berlin', 'Europe/Berlin', false],
    ['UTC', 'UTC', false],
    ['', 'UTC', true],
    ['UTC+3', 'UTC', true],
    ['GMT-2', 'UTC', true],
    ['nowhere', 'UTC', true],
  ])('for TZ=%j is %s, as a substitute: %s', (zone, id, isSubstitute) => {
    const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', PROGRAM], {
      cwd: import.meta.dirname,
      encoding: 'utf8',
      env: { ...process.env, TZ: zone },
    });
    expect(JSON.parse(stdout)).toEqual({ id, isSubstitute });
  });
});
