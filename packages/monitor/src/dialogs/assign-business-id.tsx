/** Gives a running process instance its business ID. */
import { useState } from 'preact/hooks';
import { callText, commandLine } from '../format/commands.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { ActionDialog, postWithNotice } from './action-dialog.js';
import { TextField } from './variables-field.js';

export function AssignBusinessId({ processInstanceKey }: { processInstanceKey: string }) {
  const [typed, setTyped] = useState('');
  const businessId = typed.trim();
  const path = `/process-instances/${processInstanceKey}/business-id-assignment`;
  return (
    <ActionDialog
      title="Assign a business ID"
      effect="The ID cannot be changed later. Jobs, tasks and message subscriptions that exist already do not get it."
      action="Assign"
      isReady={businessId !== ''}
      send={() => postWithNotice(path, { businessId }, 'Business ID assigned.')}
    >
      <TextField name="Business ID" value={typed} onChange={setTyped} />
      <SameAs
        command={commandLine('business-id', processInstanceKey, businessId)}
        call={callText('POST', path, jsonOf({ businessId }))}
      />
    </ActionDialog>
  );
}
