// Logs and state dumps of real Zeebe engines. They are test data of the tool zdb, and lie outside the project.
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const FOLDER =
  process.env['GREVY_RECORDED_ZEEBE'] ?? join(import.meta.dirname, '../../../../shared/recorded-zeebe');

export const RECORDED_VERSIONS = ['8.3', '8.5', '8.7', '8.8'];
export const HAS_RECORDED_ZEEBE = existsSync(FOLDER);

export function recordedFile(version: string, kind: 'log' | 'state'): string {
  return join(FOLDER, version, `${kind}.json.gz`);
}
