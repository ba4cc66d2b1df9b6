// `npm install` with the address of a repository builds the last commit, and gives the same as the archive.
import { execFile } from 'node:child_process';
import { mkdtemp, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { applicationIn, type Application } from '@grevy/test-support/install/application';
import { ROOT } from '@grevy/test-support/install/archives';
import { scriptWith } from '@grevy/test-support/repository/pages';
import { expectFirstInstance } from './first-instance.js';
import { compile, FROM_GREVY, typedProgram, useTogether, WORKING_TOGETHER } from './library-checks.js';

describe('grevy installed from a git URL', () => {
  let application: Application;
  beforeAll(async () => {
    const { stdout: commit } = await promisify(execFile)('git', ['rev-parse', 'HEAD'], { cwd: ROOT });
    application = applicationIn(await mkdtemp(join(tmpdir(), 'grevy-application-')));
    await application.write({ 'package.json': '{ "name": "application", "private": true }\n' });
    const script = scriptWith('docs/guides/getting-started.md', 'git+https:');
    await application.runScript(script.replace(/git\+https:\S+/, `'git+file://${ROOT}#${commit.trim()}'`));
  }, 900_000);
  afterAll(() => application.remove());

  it('runs the server', async () => {
    await expectFirstInstance(application);
  });

  it('shows its commit', async () => {
    expect(await application.run(undefined, 'grevy', '--version')).toMatch(/^[\d.]+\+[0-9a-f]{8}\n$/);
  });

  it('has all libraries, with their types', async () => {
    expect(await useTogether(application, FROM_GREVY)).toEqual(WORKING_TOGETHER);
    expect(await compile(application, typedProgram(FROM_GREVY), 'node16')).toBe('');
  });

  it('writes a project that has the same Grevy', async () => {
    await application.run(undefined, 'grevy', 'init', 'shop');
    const project = applicationIn(join(application.directory, 'shop'));

    await project.install('--omit=dev');

    expect(await readdir(join(project.directory, 'node_modules'))).toContain('grevy');
    expect(await useTogether(project, FROM_GREVY)).toEqual(WORKING_TOGETHER);
  });

  it('has the licence, the notice and the manual', async () => {
    expect(await readdir(join(application.directory, 'node_modules/grevy'))).toEqual(
      expect.arrayContaining(['LICENSE', 'NOTICE', 'README.md', 'docs']),
    );
  });
});
