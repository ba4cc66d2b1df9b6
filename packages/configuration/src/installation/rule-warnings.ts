/** What an operator gives up with a change of the rules, as the preview and the log say it (ADR 340). */
import { automaticBackupsOf } from '../automatic-backups.js';
import { weakenedRules } from './guard.js';
import type { Rules } from './rule-values.js';
import { configurationOf } from './ruled-configuration.js';

const SCHEDULE = 'zeebe.broker.data.backup.schedule';
const CONTINUOUS = 'zeebe.broker.data.backup.continuous';

/** Returns a clause for each rule whose change gives something up. It continues "…, which". */
export function ruleWarningsOf(before: Rules, after: Rules): ReadonlyMap<string, string> {
  const warnings = new Map(weakenedRules(before, after).map((name) => [name, 'may be less strict']));
  if (before[SCHEDULE] === after[SCHEDULE] && before[CONTINUOUS] === after[CONTINUOUS]) return warnings;
  const was = automaticBackupsOf(configurationOf(before));
  const is = automaticBackupsOf(configurationOf(after));
  if (was.isScheduled && !is.isScheduled)
    warnings.set(SCHEDULE, is.isContinuous ? 'ends the scheduled backups' : 'ends all automatic backups');
  if (was.isContinuous && !is.isContinuous) warnings.set(CONTINUOUS, 'ends the continuous backups');
  return warnings;
}
