// Prometheus accepts the alert rules and the queries of the dashboard, and each alert fires when it should.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ALERTS, ALERTS_FILE, missingIn, PANEL_QUERIES } from '@grevy/test-support/server/monitoring-queries';

const CASES = fileURLToPath(new URL('alert-cases.yaml', import.meta.url));
const GUIDE = new URL('../../docs/guides/monitoring.md', import.meta.url);

const promtool = (...args: string[]) =>
  spawnSync(process.env['GREVY_PROMTOOL'] ?? 'promtool', args, { encoding: 'utf8' });

function expectSuccess(...args: string[]): void {
  const { status, stdout, stderr } = promtool(...args);
  expect(status, stdout + stderr).toBe(0);
}

test('each alert has a case, and a row in the guide', () => {
  const namesIn = (file) => [...new Set(readFileSync(file, 'utf8').match(/\bGrevy[A-Z]\w+/g))];
  const names = ALERTS.map(({ alert }) => alert);
  expect(namesIn(CASES).sort()).toEqual([...names].sort());
  expect(namesIn(GUIDE)).toEqual(names);
});

test('the comparison with a scrape notices a missing metric and a missing label', () => {
  expect(missingIn('grevy_replica_up{partition="1"} 1\n')).toEqual(
    expect.arrayContaining(['grevy_nats_up', 'grevy_replica_up{broker}']),
  );
});

describe.skipIf(promtool('--version').status !== 0)('promtool', () => {
  test('accepts the rules, those of the guide, and the queries of the dashboard', () => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-dashboard-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const rules = PANEL_QUERIES.map(({ expr }, index) => ({
      record: `panel_${index}`,
      expr: expr.replaceAll('$__rate_interval', '1m'),
    }));
    const panels = join(directory, 'panels.json');
    writeFileSync(panels, JSON.stringify({ groups: [{ name: 'dashboard', rules }] }));

    const ofGuide = join(directory, 'guide.yaml');
    writeFileSync(ofGuide, /```yaml\n([^]*?)```/.exec(readFileSync(GUIDE, 'utf8'))[1]);

    expectSuccess('check', 'rules', ALERTS_FILE, panels, ofGuide);
  });

  test('finds that each alert fires when it should, and not before', () => {
    expectSuccess('test', 'rules', CASES);
  });
});
