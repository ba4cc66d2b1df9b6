/**
 * The request fields of the 8.9 protocol that this gateway does not execute. They are not in gateway.proto,
 * so the decoder would drop them and the call would succeed without their effect. A feature that is built adds its field
 * to gateway.proto and removes its line here.
 */

export interface UnsupportedField {
  readonly name: string;
  /** Why it would have no effect, and what to use instead. */
  readonly reason: string;
  /** For a message that is empty if its fields are: the number of the field that only says which kind it is. */
  readonly discriminator?: number;
}

const TENANT_FILTER = { name: 'tenantFilter', reason: 'name the tenants in tenantIds' };

/** By the name of the message and the number of the field. */
export const UNSUPPORTED_FIELDS: Readonly<Record<string, Readonly<Record<number, UnsupportedField>>>> = {
  ActivateJobsRequest: { 8: TENANT_FILTER },
  StreamActivatedJobsRequest: { 7: TENANT_FILTER },
  CompleteJobRequest: {
    3: {
      name: 'result',
      reason: 'task listeners and ad-hoc sub-processes are not executed',
      discriminator: 4,
    },
  },
  CreateProcessInstanceRequest: {
    8: { name: 'runtimeInstructions', reason: 'only the REST API executes them' },
    9: { name: 'tags', reason: 'process instances have no tags' },
    10: { name: 'businessId', reason: 'process instances have no business id' },
  },
  ModifyProcessInstanceRequest: {
    5: {
      name: 'moveInstructions',
      reason: 'use activateInstructions and terminateInstructions, or the REST API',
    },
  },
  TerminateInstruction: { 2: { name: 'elementId', reason: 'use elementInstanceKey, or the REST API' } },
  DeleteResourceRequest: { 3: { name: 'deleteHistory', reason: 'only the REST API deletes history' } },
};
