// Selects the system and end-to-end files of one run of CI. Recorded times decide, and no clock, so that a slow machine does not
// test less (ADR 202).
import { createHash } from 'node:crypto';
import { LAWS, OUTSIDE_ROTATION } from '../../e2e/areas.mjs';
import { secondsIn } from './test-times.mjs';

/** With the install, the checks and the unit tests, a slow machine with two cores needs about 45 minutes for this much. */
const BUDGET_SECONDS = 1_900;
const QUICK_SECONDS = 5;

/**
 * @param files all files to select from
 * @param changes the changed paths
 * @param affected the files that these paths can affect
 * @returns the files by the reason for which they run, and by the reason for which they are left out
 */
export function selectForCi({ files, times, changes, affected, commit, budgetSeconds = BUDGET_SECONDS }) {
  const secondsOf = secondsIn(times);
  const rest = new Set(files);
  let freeSeconds = budgetSeconds;
  const take = (paths, isRequired) =>
    paths.filter((path) => {
      if (!isRequired && secondsOf(path) > freeSeconds) return false;
      if (!rest.delete(path)) return false;
      freeSeconds -= secondsOf(path);
      return true;
    });
  const isUnchanged = (path) => Number(!changes.includes(path));
  const turnOf = (path) =>
    createHash('sha256')
      .update(commit + path)
      .digest()
      .readUInt32BE();

  const quick = files.filter((path) => secondsOf(path) <= QUICK_SECONDS);
  const byUrgency = affected.toSorted(
    (a, b) => isUnchanged(a) - isUnchanged(b) || secondsOf(a) - secondsOf(b),
  );
  const rotation = files
    .filter((path) => !OUTSIDE_ROTATION.some((pattern) => pattern.test(path)))
    .sort((a, b) => turnOf(a) - turnOf(b));
  return {
    selected: {
      laws: take(Object.values(LAWS), true),
      quick: take(quick, true),
      affected: take(byUrgency, false),
      'in rotation': take(rotation, false),
    },
    leftOut: {
      affected: affected.filter((path) => rest.has(path)),
      'not affected': [...rest].filter((path) => !affected.includes(path)),
    },
  };
}
