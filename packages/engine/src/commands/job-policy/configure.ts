/** JOB_POLICY CONFIGURE (spec 38 §1): updates those fields of a policy that were edited in the broker's configuration. */
import { editedFields } from '../../job-policies/configured-policies.js';
import { emptyPolicy } from '../../state/job-policies.js';
import type { CommandHandler } from '../handler.js';
import { changeEverywhere } from './change.js';

export const configureJobPolicy: CommandHandler<'JOB_POLICY'> = {
  process(processing, { value }) {
    const { state } = processing;
    const edited = editedFields(state, value);
    processing.newEvent('JOB_POLICY', 'CONFIGURED', value);
    if (edited === undefined) return;
    changeEverywhere(processing, 'SET', {
      ...(state.jobPolicies.find(value) ?? emptyPolicy(value)),
      ...edited,
    });
  },
};
