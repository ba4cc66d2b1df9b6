// What scripts and operators wrote for the released commit works with today's programs (CONTRIBUTING.md, Promises). `scene.json`
// was recorded with the programs of that commit: GREVY_RELEASED=FOLDER, with its packages/grevy/dist, records it anew.
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { playScene, type Scene } from './scene.js';

const RECORDED = fileURLToPath(new URL('scene.json', import.meta.url));
const released = process.env['GREVY_RELEASED'];
const SCENE_TIMEOUT_MS = 300_000;

/** Corrected, with the reason. */
const CHANGED_DEFAULTS = {
  // Pings every minute cut clients off whose process stood still for a moment.
  'zeebe.broker.gateway.network.serverPingInterval': '2h',
};

let then: Scene;
let now: Scene;

beforeAll(async () => {
  if (released !== undefined)
    writeFileSync(RECORDED, `${JSON.stringify(await playScene(released), null, 1)}\n`);
  then = JSON.parse(readFileSync(RECORDED, 'utf8')) as Scene;
  now = await playScene(fileURLToPath(new URL('../../packages/grevy/dist', import.meta.url)), then.settings);
}, SCENE_TIMEOUT_MS);

describe('what worked with the released commit', () => {
  it('has the same exit codes, and JSON with the same fields', () => {
    for (const [index, call] of then.calls.entries()) {
      expect.soft(now.calls[index], call.call).toMatchObject(call);
    }
  });

  it('has the same flags', () => {
    for (const [command, flags] of Object.entries(then.flags)) {
      expect.soft(now.flags[command] ?? [], command).toEqual(expect.arrayContaining([...flags]));
    }
  });

  it('has the same settings with the same defaults', () => {
    expect(now.settings).toMatchObject({ ...then.settings, ...CHANGED_DEFAULTS });
  });

  it('reads the same variables', () => {
    expect(now.variables).toMatchObject(then.variables);
  });

  it('has the same endpoints', () => {
    for (const [index, request] of then.requests.entries()) {
      expect.soft(now.requests[index], request.request).toMatchObject(request);
    }
  });

  it('has the same metrics', () => {
    expect(now.metrics).toEqual(expect.arrayContaining([...then.metrics]));
  });
});
