/** Commands that back-pressure never refuses: they finish work instead of beginning it (spec 15 §7). */

const EXEMPT: ReadonlySet<string> = new Set([
  'JOB#COMPLETE',
  'JOB#FAIL',
  'PROCESS_INSTANCE#CANCEL',
  'PROCESS_INSTANCE_SUSPENSION#SUSPEND',
  'DEPLOYMENT#CREATE',
  'DEPLOYMENT#DISTRIBUTE',
  'DEPLOYMENT_DISTRIBUTION#COMPLETE',
  'COMMAND_DISTRIBUTION#ACKNOWLEDGE',
  // An operator pauses or limits jobs because the load is high.
  'JOB_POLICY#PAUSE',
  'JOB_POLICY#SET',
  // A session must end under load too.
  'SIGN_OUT#CREATE',
  // A test may have left a process that never rests.
  'PURGE#PURGE',
  // Partitions are added because the load is high.
  'SCALE#SCALE_UP',
  // The erasure deadline applies under load too.
  'COMPACTION_POINT#MARK',
  // An operator must be able to stop a batch operation under load, and a gateway sends its chunks one at a time.
  'BATCH_OPERATION_CHUNK#CREATE',
  'BATCH_OPERATION_LIFECYCLE_MANAGEMENT#START',
  'BATCH_OPERATION_LIFECYCLE_MANAGEMENT#SUSPEND',
  'BATCH_OPERATION_LIFECYCLE_MANAGEMENT#CANCEL',
  'BATCH_OPERATION_LIFECYCLE_MANAGEMENT#FAIL',
]);

/** What a command is, whatever it carries. */
export interface CommandKind {
  readonly valueType: string;
  readonly intent: string;
}

export function isExempt({ valueType, intent }: CommandKind): boolean {
  return EXEMPT.has(`${valueType}#${intent}`);
}
