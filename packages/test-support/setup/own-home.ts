/** Clients cache their tokens in the home directory. Unit tests neither read nor write that of the developer. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

const home = mkdtempSync(join(tmpdir(), 'grevy-home-'));
Object.assign(process.env, { HOME: home, USERPROFILE: home });

afterAll(() => rmSync(home, { recursive: true, force: true }));
