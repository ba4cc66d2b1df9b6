// The order in which CI runs the end-to-end files that do not belong to the core, for as long as it has time.
import { createHash } from 'node:crypto';
import { CORE } from '../../e2e/areas.mjs';
import { affectedTests } from './affected-tests.mjs';
import { areaOf, testFiles } from './tiers.mjs';

/**
 * `selected` is what the change can affect, with changed test files first; `others` is the rest.
 * @param commit shuffles both, so that successive commits take turns through the files for which there is no time in one run
 */
export function ciOrder(changes, commit) {
  const hash = (path) => createHash('sha256').update(`${commit} ${path}`).digest('hex');
  const files = testFiles('e2e')
    .filter((path) => !CORE.includes(path) && areaOf(path) !== 'journeys')
    .sort((a, b) => hash(a).localeCompare(hash(b)));
  const affected = affectedTests('e2e', changes);
  const changed = files.filter((path) => changes?.includes(path));
  return {
    selected: [...new Set([...changed, ...files.filter((path) => affected.includes(path))])],
    others: files.filter((path) => !affected.includes(path)),
  };
}
