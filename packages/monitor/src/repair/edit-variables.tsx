/**
 * The dialogs "Edit variables" and "Add a variable". They change values by path in the scopes of an instance, and retry nothing.
 */
import type { Variable } from '@grevy/api';
import { isOverridable } from '@grevy/protocol/correction-words';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import { useMemo, useState } from 'preact/hooks';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { callText } from '../format/commands.js';
import { formatRejection } from '../format/rejections.js';
import { SameAs } from '../parts/copy.js';
import { Loading } from '../parts/loading.js';
import { jsonOf } from '../server/json-text.js';
import { hasHiddenPart } from '../server/masks.js';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import {
  Choice,
  type DryRun,
  EditPreview,
  hasUnseenWarning,
  isRejectedInPreview,
  reasonOf,
} from './edit-preview.js';
import { editCommandOf } from './fix-requests.js';
import { loadVariables } from './load-variables.js';
import { NewVariableRows, useNewVariables } from './new-variable.js';
import { usePreview } from './use-preview.js';
import { type Field, fieldsOf, formatEdits } from './value-edits.js';
import { useEntries, ValueFields } from './value-fields.js';

interface EditVariablesProps {
  readonly processInstanceKey: string;
  readonly processId: string | undefined;
  /** The display name of each scope, keyed by scope key, with the outermost scope first. */
  readonly scopes: ReadonlyMap<string, string>;
  readonly nameOf: (elementId: string) => string;
  /** Whether the dialog has only the fields of a new variable. */
  readonly isAdding: boolean;
}

export function EditVariables({
  processInstanceKey,
  processId,
  scopes,
  nameOf,
  isAdding,
}: EditVariablesProps) {
  const loaded = useQuery(
    processInstanceKey,
    (signal) => variablesIn(processInstanceKey, [...scopes.keys()], signal),
    never,
  );
  const [wholes, setWholes] = useState<readonly string[]>([]);
  const [refreshCopies, setRefreshCopies] = useState(true);
  const [forced, setForced] = useState<string>();
  const [fields, owners] = useMemo(() => {
    const pairs = (loaded.value ?? []).flatMap((variable) =>
      fieldsOf(variable, wholes.includes(variable.variableKey)).map((field) => [field, variable] as const),
    );
    return [pairs.map(([field]) => field), new Map(pairs)];
  }, [loaded.value, wholes]);
  const added = useNewVariables(processInstanceKey, fields, isAdding);
  const entries = useEntries(fields, loaded.value, added.edits);
  const edits = entries.request;
  const isComplete = loaded.value !== undefined && entries.isValid && added.isValid && edits.length > 0;
  // The request is sent to the innermost scope that was edited. One request to a scope can also change the scopes around it.
  const edited = [...scopes.keys()].filter((key) => edits.some(({ scopeKey }) => scopeKey === key));
  const path = `/grevy/element-instances/${edited.at(-1) ?? processInstanceKey}/variable-edits`;
  // "Force" applies only to the exact edits whose rejection the user has read. Any further edit clears it.
  const content = jsonOf([edits, refreshCopies]);
  const force = forced === content;
  const body = { edits, refreshCopies, ...(force && { force }) };
  const preview = usePreview<DryRun>(path, isComplete ? body : undefined);
  const rejection = preview.isCurrent ? reasonOf(preview.outcome) : undefined;
  const submit = async () => {
    if (await hasUnseenWarning(preview)) return undefined;
    if (await isRejectedInPreview(post(path, body), preview)) return undefined;
    return { text: 'Variables saved.' };
  };

  /**
   * Renders a variable's heading with its "Edit as JSON" button, which is the only way to add or remove list items. A masked
   * variable has no such button, because it would lose its hidden values.
   */
  const headingOf = (field: Field, previous: Field | undefined) => {
    const variable = owners.get(field);
    if (variable === undefined || variable === (previous && owners.get(previous))) return null;
    const name = formatVariablePath([variable.name]);
    const isEdited = entries.edits.some(
      (edit) =>
        edit.scopeKey === field.scopeKey && ['.', '['].some((mark) => edit.path.startsWith(name + mark)),
    );
    return (
      <>
        {field.scopeKey !== previous?.scopeKey && (
          <h3 class="scope-name">Variables of {scopes.get(field.scopeKey)}</h3>
        )}
        {field.path !== name && !hasHiddenPart(variable.value) && (
          <button
            type="button"
            class="link as-json"
            disabled={isEdited}
            onClick={() => setWholes([...wholes, variable.variableKey])}
          >
            Edit <bdi>{name}</bdi> as JSON
          </button>
        )}
      </>
    );
  };
  return (
    <ActionDialog
      title={isAdding ? 'Add a variable' : 'Edit variables'}
      effect={`${formatEdits(entries.edits, added.edits) || 'No changes yet'}.`}
      action="Save"
      needs={NEEDS.repairInstance(processId)}
      isReady={isComplete && rejection === undefined}
      send={submit}
    >
      {loaded.rejection !== undefined ? (
        <p class="red">{formatRejection(loaded.rejection)}</p>
      ) : (
        loaded.value === undefined && <Loading />
      )}
      {!isAdding && <ValueFields fields={fields} entries={entries} headingOf={headingOf} />}
      {!isAdding && loaded.value?.length === 0 && <p class="soft">This instance has no variables.</p>}
      <NewVariableRows variables={added} scopes={scopes} />
      {isComplete && (
        <SameAs
          command={editCommandOf(edits, processInstanceKey, refreshCopies, force)}
          call={callText('POST', path, jsonOf(body))}
        />
      )}
      <EditPreview
        processId={processId}
        preview={preview}
        nameOf={nameOf}
        refreshesCopies={refreshCopies}
        onRefreshCopies={setRefreshCopies}
        onReload={() => {
          entries.clear();
          loaded.reload();
        }}
      >
        {(force || (rejection !== undefined && isOverridable(rejection))) && (
          <Choice isOn={force} onChange={(isOn) => setForced(isOn ? content : undefined)}>
            Force the correction as it is
          </Choice>
        )}
        {edited.length > 1 &&
          preview.outcome?.error !== undefined &&
          reasonOf(preview.outcome) === undefined && (
            <p>Save the variables of parallel elements one element at a time.</p>
          )}
      </EditPreview>
    </ActionDialog>
  );
}

async function variablesIn(
  processInstanceKey: string,
  scopeKeys: readonly string[],
  signal: AbortSignal,
): Promise<readonly Variable[]> {
  const items = await loadVariables({ processInstanceKey, scopeKey: { $in: scopeKeys } }, signal);
  return items.toSorted((one, other) => scopeKeys.indexOf(one.scopeKey) - scopeKeys.indexOf(other.scopeKey));
}
