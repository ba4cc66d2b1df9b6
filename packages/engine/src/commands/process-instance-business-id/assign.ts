/** PROCESS_INSTANCE_BUSINESS_ID ASSIGN: a client gives a running process instance its business id (spec 36 §6). */
import { keyToText } from '@grevy/protocol';
import { assignBusinessId, assignmentRejection } from '../../behaviours/instances/business-ids.js';
import { notFound } from '../../kernel/rejection.js';
import { findProcessInstance } from '../../permissions/find-process-instance.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import type { ElementInstance } from '../../state/element-instance.js';

export const assignProcessInstanceBusinessId = guarded<'PROCESS_INSTANCE_BUSINESS_ID', ElementInstance>({
  find(processing, { key }) {
    const instance = findProcessInstance(processing, key);
    if (instance !== undefined) return instance;
    return notFound(
      `Expected to assign a business id to process instance '${keyToText(key)}', but no such process instance was found`,
    );
  },
  needs: toUpdateInstance,
  process(processing, instance, { value: { businessId } }) {
    const rejection = assignmentRejection(processing, instance, businessId);
    if (rejection !== undefined) return processing.rejectWith(rejection);
    const { key, value } = assignBusinessId(processing, instance, businessId);
    processing.respond('PROCESS_INSTANCE_BUSINESS_ID', 'ASSIGNED', key, value);
  },
});
