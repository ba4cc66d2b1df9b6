/**
 * The settings for a partition's metrics and their labels. They are plain data, because they are sent to the partition's thread.
 */
export interface MetricsSettings {
  /** Value of the label `organizationId`; `null` by default. */
  readonly organizationId?: string;
  /** Whether histograms of instance and job times are kept. */
  readonly measuresExecutionTimes?: boolean;
}

export const DEFAULT_ORGANIZATION_ID = 'null';
