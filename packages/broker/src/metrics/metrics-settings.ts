/** What is measured of a partition, and how it is labelled. Plain data: it is sent to the thread of the partition. */
export interface MetricsSettings {
  /** Value of the label `organizationId`; `null` by default. */
  readonly organizationId?: string;
  /** Whether histograms of instance and job times are kept. */
  readonly measuresExecutionTimes?: boolean;
}

export const DEFAULT_ORGANIZATION_ID = 'null';
