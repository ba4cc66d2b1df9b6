/**
 * The dialog that starts an instance with its start form or with variables. On a server without sign-in, the variables are
 * prefilled from the last instance.
 */
import type { InstanceAt, InstanceSteps, ProcessDefinition, ProcessInstance, SearchPage } from '@grevy/api';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import { go, toInstance } from '../address.js';
import { SameAs } from '../parts/copy.js';
import { JsonText, jsonOf } from '../server/json-text.js';
import { get, post } from '../server/request.js';
import { startInstance } from '../server/start-attempts.js';
import { callText, commandInTenant } from '../format/commands.js';
import {
  prettyJson,
  validationErrorOf,
  validationErrorOfNewValue,
  validationErrorOfVariables,
} from '../format/json.js';
import { hasHiddenPart } from '../server/masks.js';
import { formatRejection } from '../format/rejections.js';
import { startFormOf } from '../forms/form-content.js';
import { submitForm } from '../forms/form-view.js';
import type { FormViewer } from '../forms/form-viewer.js';
import type { Notice } from '../parts/stage.js';
import { useIsMounted } from '../parts/use-is-mounted.js';
import { never, useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { ActionDialog } from './action-dialog.js';
import { DialogForm, LeaveForm } from './dialog-form.js';
import { JsonInput } from './json-input.js';
import { VariablesField } from './variables-field.js';
import { CurrentUser } from '../sign-in/permissions.js';
import { useNamedTenant } from '../sign-in/tenants.js';

interface Field {
  readonly name: string;
  readonly old: string;
  readonly value: string;
}

/** The most variables that get one field each. More variables are edited as a single JSON text. */
const MAX_FIELDS = 12;

interface StartInstanceProps {
  readonly definition: ProcessDefinition;
  /** The JSON text of the variables to prefill if the process has no earlier instance. */
  readonly example?: string;
  /** Whether the page of the new instance opens immediately, in play mode. */
  readonly opensIt?: boolean;
}

export function StartInstance(props: StartInstanceProps) {
  const { definition, opensIt = false } = props;
  const { processDefinitionKey, tenantId, hasStartForm } = definition;
  const [wantsForm, setWantsForm] = useState(hasStartForm);
  const viewer = useRef<FormViewer>(null);
  const [isFormOpen, setFormOpen] = useState(false);
  const { value, rejection } = useQuery(
    hasStartForm ? processDefinitionKey : undefined,
    async () => ({ form: await startFormOf(definition) }),
    never,
  );
  const isMounted = useIsMounted();
  const pendingKey = useRef<string | undefined>(undefined);
  const start = async (body: object): Promise<Notice> => {
    const processInstanceKey = await startInstance(body, pendingKey);
    if (opensIt && isMounted()) go(toInstance(processInstanceKey, { play: 'on' }));
    return { text: 'Instance started.', link: { to: toInstance(processInstanceKey), text: 'View instance' } };
  };
  if (!wantsForm) return <StartWithVariables {...props} start={start} />;
  const send = () =>
    submitForm(viewer, (submission) => start({ processDefinitionKey, tenantId, ...submission }));
  return (
    <ActionDialog {...titlesOf(definition)} action="Start instance" isReady={isFormOpen} send={send}>
      {rejection !== undefined && (
        <>
          <p class="red" role="alert">
            {texts.form.broken(formatRejection(rejection))}
          </p>
          <LeaveForm onLeave={() => setWantsForm(false)} />
        </>
      )}
      {value?.form !== undefined && (
        <DialogForm
          content={value.form}
          viewer={viewer}
          onOpenChange={setFormOpen}
          onLeave={() => setWantsForm(false)}
        />
      )}
    </ActionDialog>
  );
}

function titlesOf({ name, processDefinitionId, version }: ProcessDefinition) {
  return { title: `Start ${name ?? processDefinitionId}`, subtitle: `Version ${version}` };
}

interface StartWithVariablesProps extends StartInstanceProps {
  readonly start: (body: object) => Promise<Notice>;
}

function StartWithVariables({ definition, example = '{}', start }: StartWithVariablesProps) {
  const { processDefinitionKey, processDefinitionId, version, tenantId } = definition;
  const namedTenant = useNamedTenant(tenantId);
  const [fields, setFields] = useState<readonly Field[]>([]);
  const [text, setText] = useState(example);
  const hasSignIn = useContext(CurrentUser) !== null;
  useEffect(() => {
    // On a server with sign-in, nothing is prefilled, because the last instance probably holds another customer's data.
    if (hasSignIn) return;
    // If there is no earlier instance, or it cannot be read, the variables are not prefilled.
    lastVariables(processDefinitionKey).then(
      (found) => (found.length > MAX_FIELDS ? setText(objectText(found)) : setFields(found)),
      () => undefined,
    );
  }, []);
  const isForm = fields.length > 0;
  const variables = isForm ? objectText(fields) : text;
  const isWrong = isForm
    ? fields.some(({ value }) => validationErrorOfNewValue(value) !== undefined)
    : validationErrorOfVariables(text) !== undefined;
  const body = {
    processDefinitionKey,
    tenantId,
    variables: new JsonText(isWrong || variables.trim() === '' ? '{}' : variables),
  };
  return (
    <ActionDialog
      {...titlesOf(definition)}
      action="Start instance"
      isReady={!isWrong}
      send={() => start(body)}
    >
      {isForm ? (
        <>
          <p class="soft">Prefilled with the variables of the last instance.</p>
          {fields.map((field) => (
            <ValueField
              key={field.name}
              field={field}
              onChange={(value) =>
                setFields(fields.map((each) => (each === field ? { ...field, value } : each)))
              }
            />
          ))}
          <button
            type="button"
            class="link"
            onClick={() => {
              setText(objectText(fields));
              setFields([]);
            }}
          >
            Edit as JSON
          </button>
        </>
      ) : (
        <VariablesField text={text} onChange={setText} rows={8} />
      )}
      <SameAs
        command={commandInTenant(
          namedTenant,
          'create',
          processDefinitionId,
          '--version',
          String(version),
          '--variables',
          jsonOf(body.variables),
        )}
        call={callText('POST', '/process-instances', jsonOf(body))}
      />
    </ActionDialog>
  );
}

function ValueField({ field, onChange }: { field: Field; onChange: (value: string) => void }) {
  const validationError = validationErrorOfNewValue(field.value);
  return (
    <label class={`field${validationError === undefined ? '' : ' wrong'}`}>
      <span>{field.name}</span>
      <JsonInput
        old={field.old}
        value={field.value}
        isWrong={validationError !== undefined}
        onChange={onChange}
      />
      {validationError !== undefined && <em>{validationError}</em>}
    </label>
  );
}

function objectText(fields: readonly Field[]): string {
  const entries = fields.map(
    ({ name, value }) => [name, new JsonText(value.replaceAll('\n', '\n  '))] as const,
  );
  return jsonOf(Object.fromEntries(entries), 2);
}

/**
 * Returns the variables with which the newest instance of this definition was started, without those that the process set later.
 */
async function lastVariables(processDefinitionKey: string): Promise<readonly Field[]> {
  const { items } = await post<SearchPage<ProcessInstance>>('/process-instances/search', {
    filter: { processDefinitionKey },
    sort: [{ field: 'startDate', order: 'DESC' }],
    page: { limit: 1 },
  });
  const [last] = items;
  if (last === undefined) return [];
  const key = last.processInstanceKey;
  const { steps } = await get<InstanceSteps>(`/grevy/process-instances/${key}/steps`);
  const begin = steps.find(({ kind }) => kind === 'ELEMENT_STARTED')?.position;
  if (begin === undefined) return [];
  const { variables } = await get<InstanceAt>(`/grevy/process-instances/${key}/moment?position=${begin}`);
  return variables
    .filter(({ scopeKey, value }) => scopeKey === key && validationErrorOf(value) === undefined)
    .map(({ name, value }) => {
      const old = hasHiddenPart(value) ? '' : prettyJson(value);
      return { name, old, value: old };
    });
}
