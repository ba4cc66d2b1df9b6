/** Finds the tenant for an action that belongs to no process yet. With multi-tenancy, the server rejects a request without one. */
import type { SignedInUser } from '@grevy/api';
import { useState } from 'preact/hooks';
import { DEFAULT_TENANT } from '../address.js';
import { SelectField } from '../parts/select.js';
import { closeDialog, openDialog } from '../parts/stage.js';
import { ActionDialog } from './action-dialog.js';

type TenantAction = (tenantId: string) => void;

/** Runs the action with the user's tenant. A user who has several tenants chooses one in a dialog first. */
export function chooseTenant(user: SignedInUser | null, verb: string, action: TenantAction): void {
  const tenantIds = user?.tenantIds ?? [];
  if (tenantIds.length > 1) openDialog(<ChooseTenant tenantIds={tenantIds} verb={verb} action={action} />);
  else action(tenantIds[0] ?? DEFAULT_TENANT);
}

interface ChooseTenantProps {
  readonly tenantIds: readonly string[];
  readonly verb: string;
  readonly action: TenantAction;
}

function ChooseTenant({ tenantIds, verb, action }: ChooseTenantProps) {
  const [tenantId, setTenantId] = useState('');
  const send = () => {
    closeDialog();
    action(tenantId);
    return Promise.resolve(undefined);
  };
  return (
    <ActionDialog title="Choose a tenant" action={verb} isReady={tenantId !== ''} send={send}>
      <SelectField
        label="Tenant"
        options={['', ...tenantIds].sort().map((id) => [id, id])}
        value={tenantId}
        onChange={setTenantId}
      />
    </ActionDialog>
  );
}
