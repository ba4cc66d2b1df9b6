/** The rows of the usage metrics. `storage/schema.ts` explains the columns that many tables have. */

export interface UsageTables {
  readonly usageCounts: UsageCountRow;
  readonly usageAssignees: UsageAssigneeRow;
}

/** The kinds of usage that the table `usageCounts` counts. */
export const Usage = { PROCESS_INSTANCES: 0, DECISION_INSTANCES: 1 } as const;

export interface UsageCountRow {
  readonly tenantId: string;
  readonly hour: number;
  /** A value of `Usage`. */
  readonly kind: number;
  readonly n: number;
}

/** The times at which a person was first and last assigned to a user task within one hour. */
export interface UsageAssigneeRow {
  readonly hour: number;
  readonly tenantId: string;
  readonly assigneeHash: string;
  readonly purgeId: number;
  readonly firstMs: number;
  readonly lastMs: number;
}
