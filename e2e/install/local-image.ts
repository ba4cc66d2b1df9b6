// Runs a container as a process: in a directory that has what the Dockerfile puts below `/usr/local`. No image is built.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import type { Container } from './published-set-ups.js';

const REPOSITORY = fileURLToPath(new URL('../../', import.meta.url));
const LAST_STAGE =
  readFileSync(join(REPOSITORY, 'Dockerfile'), 'utf8')
    .split(/^FROM /m)
    .at(-1) ?? '';

export class LocalImage {
  /** Stands for `/usr/local`. */
  readonly root = mkdtempSync(join(tmpdir(), 'grevy-image-'));
  readonly #running: { readonly child: ChildProcess; readonly ended: Promise<unknown> }[] = [];
  readonly #stage = LAST_STAGE.replaceAll('/usr/local', this.root);

  /** Its processes are stopped and its files removed at the end of the test. */
  constructor(private readonly container: Container) {
    onTestFinished(() => this.#remove(), 60_000);
    const { root } = this;
    for (const [, sources, target] of this.#stage.matchAll(/^COPY (container\/.+) (\S+)$/gm)) {
      if (!target.startsWith(root)) continue;
      for (const source of sources.split(' ')) {
        const path = target.endsWith('/') ? target + basename(source) : target;
        mkdirSync(dirname(path), { recursive: true });
        cpSync(join(REPOSITORY, source), path);
      }
    }
    execFileSync('sh', ['-c', /^RUN (mkdir (?:.*\\\n)*.*)$/m.exec(this.#stage)?.[1] ?? 'false']);
    symlinkSync(join(REPOSITORY, 'packages/grevy/bin/grevy.js'), join(root, 'zeebe/bin/grevy'));
    const { layout, file, script } = container;
    if (file !== undefined) writeFileSync(join(root, layout, 'config/application.yaml'), file);
    if (script !== undefined)
      writeFileSync(join(root, 'bin/startup.sh'), script.replaceAll('/usr/local', root));
  }

  start(more: Readonly<Record<string, string>> = {}): ChildProcess {
    const assignments = /^ENV (.*)$/m.exec(this.#stage)?.[1].split(' ') ?? [];
    const ofImage = assignments.map((each) => each.replace('$PATH', process.env['PATH'] ?? '').split('='));
    const child = spawn('bash', [join(this.root, 'bin/startup.sh')], {
      cwd: /^WORKDIR (.*)$/m.exec(this.#stage)?.[1],
      env: {
        ...Object.fromEntries(ofImage),
        ZB_HOME: join(this.root, 'zeebe'),
        GREVY_NATS_SERVER: NATS_SERVER,
        ...this.container.environment,
        ...more,
      },
    });
    this.#running.push({ child, ended: new Promise((resolve) => child.once('close', resolve)) });
    return child;
  }

  async #remove(): Promise<void> {
    for (const { child } of this.#running) child.kill('SIGTERM');
    await Promise.all(this.#running.map(({ ended }) => ended));
    rmSync(this.root, { recursive: true, force: true, maxRetries: 3 });
  }
}
