/**
 * What the API `/v2` answers, as far as the command line reads it. Dates are ISO 8601, values of variables JSON text.
 */

export interface Page<Item> {
  readonly items: readonly Item[];
  readonly page: {
    readonly totalItems: number;
    readonly hasMoreTotalItems: boolean;
    readonly endCursor: string | null;
  };
}

export interface ProcessDefinition {
  readonly processDefinitionKey: string;
  readonly processDefinitionId: string;
  readonly version: number;
  readonly name: string | null;
  readonly resourceName: string;
  readonly tenantId: string;
}

interface RunningInstances {
  readonly processDefinitionId: string;
  readonly tenantId: string;
  readonly activeInstancesWithIncidentCount: number;
  readonly activeInstancesWithoutIncidentCount: number;
}

/** Of all versions together, or of one. */
export type InstanceCounts = RunningInstances & { readonly processDefinitionKey?: string };

export interface ProcessInstance {
  readonly processInstanceKey: string;
  readonly processDefinitionId: string;
  readonly processDefinitionName: string | null;
  readonly processDefinitionVersion: number;
  readonly processDefinitionKey: string;
  readonly state: 'ACTIVE' | 'COMPLETED' | 'TERMINATED';
  readonly hasIncident: boolean;
  readonly startDate: string;
  readonly endDate: string | null;
  readonly parentProcessInstanceKey: string | null;
  readonly tenantId: string;
}

export interface Incident {
  readonly incidentKey: string;
  readonly processDefinitionId: string;
  readonly processInstanceKey: string;
  readonly elementId: string;
  readonly errorType: string;
  readonly errorMessage: string;
  readonly state: string;
  readonly creationTime: string;
  readonly jobKey: string | null;
}

export interface Job {
  readonly jobKey: string;
  readonly type: string;
  readonly state: string;
  readonly retries: number;
  readonly worker: string;
  readonly deadline: string | null;
  readonly errorMessage: string | null;
  readonly elementId: string | null;
  readonly processDefinitionId: string;
  readonly processInstanceKey: string;
}

export interface Variable {
  readonly variableKey: string;
  readonly scopeKey: string;
  readonly name: string;
  readonly value: string;
  readonly isTruncated: boolean;
}

export interface ElementInstance {
  readonly elementInstanceKey: string;
  readonly elementId: string;
  readonly type: string;
  readonly startDate: string;
}
