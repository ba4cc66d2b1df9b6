/** The dialogs that trigger a waiting event by publishing a message, broadcasting a signal or setting variables. */
import { useState } from 'preact/hooks';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { send } from '../server/request.js';
import { callText, commandInTenant, commandLine } from '../format/commands.js';
import { validationErrorOfVariables } from '../format/json.js';
import { NEEDS } from '../sign-in/needs.js';
import { ActionDialog, postWithNotice } from './action-dialog.js';
import { TextField, VariablesField, variablesOf } from './variables-field.js';
import { useNamedTenant } from '../sign-in/tenants.js';

const whyNot = (name: string) => (name.trim() === '' ? 'Enter a name.' : undefined);

export function PublishMessage({
  messageName,
  correlationKey,
  tenantId,
}: {
  messageName: string;
  correlationKey: string;
  tenantId: string;
}) {
  const [name, setName] = useState(messageName);
  const [key, setKey] = useState(correlationKey);
  const [businessId, setBusinessId] = useState('');
  const [variables, setVariables] = useState('{}');
  const path = '/messages/publication';
  const namedTenant = useNamedTenant(tenantId);
  const body = {
    name,
    correlationKey: key,
    ...(businessId === '' ? {} : { businessId }),
    variables: variablesOf(variables),
    tenantId,
  };
  return (
    <ActionDialog
      title="Publish message"
      effect="In each process, the message is correlated to one instance that is waiting for this name and key."
      action="Publish"
      needs={NEEDS.publishMessage(name === '' ? undefined : name)}
      isReady={whyNot(name) === undefined && validationErrorOfVariables(variables) === undefined}
      send={() => postWithNotice(path, body, 'Message published.')}
    >
      <TextField name="Name" value={name} onChange={setName} validationError={whyNot(name)} />
      <TextField name="Correlation key" value={key} onChange={setKey} />
      <TextField name="Business ID (optional)" value={businessId} onChange={setBusinessId} />
      <VariablesField text={variables} onChange={setVariables} />
      <SameAs
        command={commandInTenant(
          namedTenant,
          'publish',
          'message',
          name,
          '--correlation-key',
          key,
          ...(businessId === '' ? [] : ['--business-id', businessId]),
          '--variables',
          jsonOf(body.variables),
        )}
        call={callText('POST', path, jsonOf(body))}
      />
    </ActionDialog>
  );
}

export function BroadcastSignal({ signalName, tenantId }: { signalName: string; tenantId: string }) {
  const [name, setName] = useState(signalName);
  const [variables, setVariables] = useState('{}');
  const path = '/signals/broadcast';
  const body = { signalName: name, variables: variablesOf(variables), tenantId };
  const command = commandInTenant(
    useNamedTenant(tenantId),
    'broadcast',
    'signal',
    name,
    '--variables',
    jsonOf(body.variables),
  );
  return (
    <ActionDialog
      title="Broadcast signal"
      effect="The signal triggers every instance that is waiting for it, and every process that starts with it."
      action="Broadcast"
      isReady={whyNot(name) === undefined && validationErrorOfVariables(variables) === undefined}
      send={() => postWithNotice(path, body, 'Signal broadcast.')}
    >
      <TextField name="Name" value={name} onChange={setName} validationError={whyNot(name)} />
      <VariablesField text={variables} onChange={setVariables} />
      <SameAs command={command} call={callText('POST', path, jsonOf(body))} />
    </ActionDialog>
  );
}

export function MeetCondition({ condition, scopeKey }: { condition: string; scopeKey: string }) {
  const [variables, setVariables] = useState('{}');
  const path = `/element-instances/${scopeKey}/variables`;
  const body = { variables: variablesOf(variables) };
  return (
    <ActionDialog
      title="Set variables"
      effect={`The event is triggered if this condition becomes true: ${condition}`}
      action="Set variables"
      isReady={validationErrorOfVariables(variables) === undefined}
      send={async () => {
        await send('PUT', path, body);
        return { text: 'Variables set.' };
      }}
    >
      <VariablesField text={variables} onChange={setVariables} />
      <SameAs
        command={commandLine('set', 'variables', scopeKey, '--variables', jsonOf(body.variables))}
        call={callText('PUT', path, jsonOf(body))}
      />
    </ActionDialog>
  );
}
