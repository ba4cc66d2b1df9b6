// `npm run outdated` lists the runtime dependencies that have newer releases. `npm run advisories` fails if one has a security advisory.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../workspace.mjs';
import { advisoryLines, outdatedLines, runtimePaths } from './runtime-dependencies.mjs';

const readJson = (path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
const paths = runtimePaths(readJson('package-lock.json'), readJson('packages/grevy/dist/sbom.cdx.json'));

if (process.argv[2] === 'advisories') {
  const lines = advisoryLines(reportOf('npm audit'), paths);
  print('Advisories for runtime dependencies', lines);
  if (lines.length > 0) process.exitCode = 1;
} else {
  print('Outdated runtime dependencies', outdatedLines(reportOf('npm outdated --all'), paths, ROOT));
}

/** npm exits with 1 for findings and for failures alike, so only the report tells them apart. */
function reportOf(command) {
  const options = { cwd: ROOT, shell: true, stdio: ['ignore', 'pipe', 'inherit'], maxBuffer: Infinity };
  return JSON.parse(spawnSync(`${command} --include=dev --json`, options).stdout);
}

function print(title, lines) {
  console.log([`${title}: ${lines.length}`, ...lines].join('\n  '));
}
