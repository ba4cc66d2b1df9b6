// Packages of IBM's design system, which form-js may depend on, send telemetry when they are installed.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const { packages } = JSON.parse(readFileSync(new URL('../../../package-lock.json', import.meta.url), 'utf8'));

it('package-lock.json has no package that sends the telemetry of IBM (ADR 139)', () => {
  expect(packages).toHaveProperty(['node_modules/@bpmn-io/form-js-viewer']);
  expect(Object.keys(packages).filter((path) => /@carbon\/|@ibm\/telemetry/.test(path))).toEqual([]);
});
