/** The dialogs that edit, pause, resume and delete a job policy. */
import type { JobPolicy } from '@grevy/api';
import {
  formatPolicy,
  formatPolicyName,
  hasSameScope,
  limitsOf,
  type PolicyScope,
} from '@grevy/api/job-policy-words';
import { useState } from 'preact/hooks';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { RequestDialog } from '../dialogs/request-dialog.js';
import { callText } from '../format/commands.js';
import { SameAs } from '../parts/copy.js';
import { Field } from '../parts/field.js';
import { openDialog } from '../parts/stage.js';
import { jsonOf } from '../server/json-text.js';
import { send } from '../server/request.js';
import { fieldsOf, formOf, LABELS, type PolicyForm, problemOf } from './policy-form.js';
import { needsToChange, POLICIES_PATH, policyCommand, scopeOf } from './policy-requests.js';

const CHANGES = {
  pause: {
    action: 'Pause jobs',
    done: 'Paused',
    pathEnd: 'pause',
    effect: 'Workers get none of these jobs until you resume them. Active jobs can still finish.',
  },
  resume: {
    action: 'Resume jobs',
    done: 'Resumed',
    pathEnd: 'resumption',
    effect: 'Workers get the jobs again, unless another policy pauses them.',
  },
  delete: {
    action: 'Delete policy',
    done: 'Deleted the policy of',
    pathEnd: 'deletion',
    effect: 'Its pause and its limits end at once.',
  },
} as const;

interface ScopeProps {
  readonly scope: PolicyScope;
  /** Whether the policy does not exist yet. `scope` is then only a proposal, which the user can change. */
  readonly isNew: boolean;
}

interface ChangePolicyProps extends ScopeProps {
  readonly change: keyof typeof CHANGES;
  /** The policy to delete, which the dialog shows. The server rejects the deletion if the policy has changed since. */
  readonly shown?: JobPolicy;
}

export function ChangePolicy({ change, isNew, shown, ...props }: ChangePolicyProps) {
  const { action, done, pathEnd, effect } = CHANGES[change];
  const [scope, setScope] = useState(scopeOf(props.scope));
  const body = { ...scope, ...(shown && { expected: { ...limitsOf(shown), paused: shown.paused } }) };
  return (
    <RequestDialog
      title={action}
      subtitle={shown && formatPolicy(shown)}
      effect={effect}
      action={action}
      isDangerous={change === 'delete'}
      needs={needsToChange(scope)}
      path={`${POLICIES_PATH}/${pathEnd}`}
      body={body}
      done={`${done} ${formatPolicyName(scope)}.`}
      command={policyCommand(change, scope)}
    >
      <Scope scope={scope} isNew={isNew} onChange={setScope} />
    </RequestDialog>
  );
}

/** The dialog that creates or edits a job policy. Its request omits `paused`, so saving never resumes paused jobs. */
export function EditPolicy({ policies, isNew, ...props }: ScopeProps & { policies: readonly JobPolicy[] }) {
  const [scope, setScope] = useState(scopeOf(props.scope));
  const [edits, setEdits] = useState<Partial<PolicyForm>>({});
  const stored = policies.find((each) => hasSameScope(each, scope));
  const form = { ...formOf(stored), ...edits };
  const problem = problemOf(form);
  const body = { ...scope, ...fieldsOf(form) };
  const field = (name: keyof PolicyForm, hint?: string) => (
    <Field
      label={LABELS[name]}
      hint={hint}
      value={form[name]}
      onChange={(text) => setEdits((others) => ({ ...others, [name]: text }))}
    />
  );
  const save = async () => {
    const policy = (await send('PUT', POLICIES_PATH, { ...body, expected: limitsOf(stored) })) as JobPolicy;
    return { text: `${formatPolicyName(policy)}: ${formatPolicy(policy) || 'no policy'}.` };
  };
  return (
    <ActionDialog
      title={stored === undefined ? 'New job policy' : 'Edit job policy'}
      effect={problem ?? 'The policy also applies to the jobs that wait now.'}
      action="Save"
      isReady={problem === undefined && scope.jobType !== ''}
      needs={needsToChange(scope)}
      send={save}
    >
      <Scope scope={scope} isNew={isNew} onChange={setScope} />
      <fieldset class="policy-fields">
        <legend>Limits in the whole cluster</legend>
        {field('activations')}
        {field('period')}
        {field('maxActive')}
      </fieldset>
      <fieldset class="policy-fields">
        <legend>Failures and timeouts</legend>
        {field('initialDelay')}
        {field('factor', 'Default: 2')}
        {field('maxDelay', 'Default: 3600')}
        {field('maxTimeouts', 'The last one raises an incident')}
      </fieldset>
      {stored !== undefined && (
        <button
          type="button"
          class="link"
          onClick={() =>
            openDialog(<ChangePolicy change="delete" scope={scope} isNew={false} shown={stored} />)
          }
        >
          Delete policy…
        </button>
      )}
      {problem === undefined && <SameAs call={callText('PUT', POLICIES_PATH, jsonOf(body, 2))} />}
    </ActionDialog>
  );
}

function Scope({ scope, isNew, onChange }: ScopeProps & { onChange: (scope: PolicyScope) => void }) {
  if (!isNew)
    return (
      <p class="policy-scope">
        <b>{formatPolicyName(scope)}</b>, tenant {scope.tenantId}
      </p>
    );
  const optional = (name: 'processDefinitionId' | 'elementId', label: string) => (
    <Field
      label={label}
      hint="Empty for all"
      value={scope[name] ?? ''}
      onChange={(id) => onChange({ ...scope, [name]: id.trim() || null })}
    />
  );
  return (
    <div class="policy-fields">
      <Field label="Job type" value={scope.jobType} onChange={(jobType) => onChange({ ...scope, jobType })} />
      <Field
        label="Tenant"
        value={scope.tenantId}
        onChange={(tenantId) => onChange({ ...scope, tenantId })}
      />
      {optional('processDefinitionId', 'Process ID')}
      {optional('elementId', 'Element ID')}
    </div>
  );
}
