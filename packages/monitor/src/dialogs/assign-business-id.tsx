/** Gives a running process instance its business ID. */
import { useState } from 'preact/hooks';
import { callText, commandLine } from '../format/commands.js';
import { SameAs } from '../parts/copy.js';
import { Dialog } from '../parts/dialog.js';
import { jsonOf } from '../server/json-text.js';
import { post } from '../server/request.js';
import { ActionFoot } from './action-foot.js';
import { TextField } from './variables-field.js';

export function AssignBusinessId({ processInstanceKey }: { processInstanceKey: string }) {
  const [typed, setTyped] = useState('');
  const businessId = typed.trim();
  const path = `/process-instances/${processInstanceKey}/business-id-assignment`;
  return (
    <Dialog
      title="Assign a business ID"
      foot={
        <ActionFoot
          effect="The ID cannot be changed later. Jobs, tasks and message subscriptions that exist already do not get it."
          action="Assign"
          isReady={businessId !== ''}
          send={async () => {
            await post(path, { businessId });
            return { text: 'Business ID assigned.' };
          }}
        />
      }
    >
      <TextField name="Business ID" value={typed} onChange={setTyped} />
      <SameAs
        command={commandLine('business-id', processInstanceKey, businessId)}
        call={callText('POST', path, jsonOf({ businessId }))}
      />
    </Dialog>
  );
}
