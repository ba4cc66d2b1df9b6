/** Gives a running process instance its business ID. */
import { useState } from 'preact/hooks';
import { commandLine } from '../format/commands.js';
import { Field } from '../parts/field.js';
import { RequestDialog } from './request-dialog.js';

export function AssignBusinessId({ processInstanceKey }: { processInstanceKey: string }) {
  const [typed, setTyped] = useState('');
  const businessId = typed.trim();
  return (
    <RequestDialog
      title="Assign a business ID"
      effect="The ID cannot be changed later. Jobs, tasks and message subscriptions that exist already do not get it."
      action="Assign"
      isReady={businessId !== ''}
      path={`/process-instances/${processInstanceKey}/business-id-assignment`}
      body={{ businessId }}
      done="Business ID assigned."
      command={commandLine('business-id', processInstanceKey, businessId)}
    >
      <Field label="Business ID" value={typed} onChange={setTyped} />
    </RequestDialog>
  );
}
