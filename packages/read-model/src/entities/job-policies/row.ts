/** The rows of job policies. Each partition stores all policies, so that a query about its jobs needs no other broker. */

export interface JobPolicyTables {
  readonly jobPolicies: JobPolicyRow;
  readonly rateWindows: RateWindowRow;
}

export interface JobPolicyRow {
  readonly jobType: string;
  readonly partition: number;
  readonly tenantId: string;
  /** The process that the policy applies to, or an empty string for all processes. */
  readonly bpmnProcessId: string;
  /** The element that the policy applies to, or an empty string for all elements. */
  readonly elementId: string;
  readonly limitKey: number;
  /** 1 if the policy has a pause, `maxActive` or a rate. */
  readonly isRestricting: number;
  /** A `JobPolicy` as JSON. */
  readonly policy: string;
}

/** The recent job activations that count against a job policy's rate limit. Only partition 1 knows them. */
export interface RateWindowRow {
  readonly limitKey: number;
  /** The `activations` of a `PermitLedger` as JSON. */
  readonly activations: string;
}
