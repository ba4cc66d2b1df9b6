/**
 * The "Fix and retry" dialog. The user edits the variables that a failed element reads, previews the result, and then retries the
 * element.
 */
import type { CallingInstance, CorrectionPreview, Incident, SearchPage, WaitState } from '@grevy/api';
import { incidentInPlainWords, isOutOfRetries } from '@grevy/api/plain-words';
import { isOverridable } from '@grevy/protocol/correction-words';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import { useRef, useState } from 'preact/hooks';
import type { Model } from '../diagram/model.js';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { callText } from '../format/commands.js';
import { counted } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { SameAs } from '../parts/copy.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Folded } from '../parts/folded.js';
import { Icon } from '../parts/icon.js';
import { Loading } from '../parts/loading.js';
import { jsonOf } from '../server/json-text.js';
import { get, post, Rejection, send } from '../server/request.js';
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
import { modelsOfCallers, nameAmong } from './element-names.js';
import {
  correctionOf,
  type IncidentReason,
  type Repair,
  retryCommandOf,
  type Step,
  stepsOf,
} from './fix-requests.js';
import { loadVariables } from './load-variables.js';
import { fieldNamedBy } from './named-field.js';
import { NewVariableRows, useNewVariables } from './new-variable.js';
import { listVariableOf } from './row-checks.js';
import { usePreview } from './use-preview.js';
import { type Field, formatEdits, idOf } from './value-edits.js';
import { useEntries, ValueFields } from './value-fields.js';

interface FixProps {
  readonly processInstanceKey: string;
  readonly processId: string | undefined;
  /** The display names of the scopes around the failed element, keyed by scope key. */
  readonly scopes: ReadonlyMap<string, string>;
  readonly place: WaitState & { readonly reason: IncidentReason };
  /** The incidents of the other instances of the element, such as further loop items. */
  readonly others: readonly IncidentReason[];
  readonly model: Model | undefined;
  readonly callers: readonly CallingInstance[];
}

export function Fix({ processInstanceKey, processId, scopes, place, others, model, callers }: FixProps) {
  const ofCallers = useQuery(processInstanceKey, () => modelsOfCallers(callers), never).value ?? [];
  const { reason } = place;
  const name = place.elementName;
  const [hasOthers, setHasOthers] = useState(false);
  const [retries, setRetries] = useState(1);
  const [refresh, setRefresh] = useState<readonly string[]>([]);
  const [refreshCopies, setRefreshCopies] = useState(true);
  const [forced, setForced] = useState<string>();
  const incidents: Repair['incidents'] = [reason, ...(hasOthers ? others : [])];
  const instanceKeys = [processInstanceKey, ...callers.map((caller) => caller.processInstanceKey)];
  const loaded = useFields(incidents, instanceKeys);
  const { fields = [], copies = [] } = loaded.value ?? {};
  const existing = [...fields, ...copies].filter(({ value }) => value !== null);
  const names = useVariableNames(processInstanceKey, [...scopes.keys()]);
  const added = useNewVariables(processInstanceKey, [...existing, ...names], false);
  const entries = useEntries([...fields, ...copies], loaded.value?.variables, added.edits);
  const isValid = entries.isValid && added.isValid;
  const edits = entries.request;
  // The "Force" option applies only to the exact edits that the server has rejected, and is cleared when the user changes them.
  // This text identifies the current edits for that comparison.
  const content = jsonOf([edits, refresh, refreshCopies, hasOthers]);
  const repair = {
    incidents,
    edits,
    refresh,
    refreshCopies,
    force: forced === content,
    retries,
  };
  const correction = correctionOf(repair);
  const preview = usePreview<DryRun>(
    correction.path,
    isValid && loaded.value !== undefined ? correction.body : undefined,
  );
  const rejection = reasonOf(preview.outcome);
  // Find the local copies of variables that would keep an old value after the correction. A successful dry run lists them in
  // `kept`, and a rejected dry run lists them in its rejection reason.
  const kept = preview.outcome?.result?.kept ?? [];
  const outdated =
    rejection?.kind === 'OUTDATED_COPIES'
      ? rejection.copies.filter(({ isRefreshable }) => isRefreshable)
      : kept.filter(({ kind, scopeKey }) => kind === 'COPY' && scopes.has(scopeKey));
  const refreshable = new Set([...refresh, ...outdated.map((copy) => copy.name)]);
  const steps = stepsOf(repair);

  // The requests that have succeeded. If a later request fails and the user submits again, they are skipped. A repeated variable
  // edit would be rejected, because it expects the old value.
  const sent = useRef(new Set<string>()).current;
  const submit = async () => {
    if (await hasUnseenWarning(preview)) return undefined;
    // A correction is rejected if somebody has resolved an incident meanwhile. Without one, the dry run has to find that out, because
    // the first request would overwrite the retries that they have given the job.
    if (sent.size === 0 && steps[0]?.method === 'PATCH') {
      const { error } = await preview.reload();
      if (error instanceof Rejection && error.status === 404) throw error;
    }
    for (const step of steps) {
      if (sent.has(textOf(step))) continue;
      const request = send(step.method, step.path, step.body);
      if (await isRejectedInPreview(request, preview)) return undefined;
      sent.add(textOf(step));
    }
    // If this check fails, the notice just says "Retrying", which is true, and the page shows the outcome.
    const isBack = await hasFailedAgain(reason).catch(() => false);
    return { text: isBack ? `${name} failed again, and has a new incident.` : `Retrying ${name}.` };
  };
  const changes = formatEdits(entries.edits, added.edits);
  const how = `${hasOthers ? `${incidents.length} items ` : ''}${retries === 1 ? 'once' : `up to ${retries} times`}`;
  return (
    <ActionDialog
      title={`Fix and retry ${name}`}
      effect={changes === '' ? `Retries ${how}.` : `${changes}, then retries ${how}.`}
      action="Retry"
      needs={NEEDS.repairInstance(processId)}
      isReady={isValid && !loaded.isLoading && !(preview.isCurrent && rejection !== undefined)}
      send={submit}
    >
      <div class="error-box">
        <ErrorMessage message={incidentInPlainWords(reason.errorType, reason.errorMessage)} />
      </div>
      {others.length > 0 && (
        <Choice isOn={hasOthers} onChange={setHasOthers}>
          Also fix and retry {counted(others.length, 'other failed item')} of {name}
        </Choice>
      )}
      {loaded.isLoading && <Loading />}
      {loaded.rejection !== undefined && <p class="red">{formatRejection(loaded.rejection)}</p>}
      {loaded.value !== undefined && (
        <fieldset class="value-fields">
          <legend>Values that {name} reads</legend>
          <ValueFields fields={fields} entries={entries} named={fieldNamedBy(reason, fields)} />
          {fields.length === 0 && <p class="soft">It reads no values of the case.</p>}
          {loaded.value.isIncomplete && (
            <p class="soft">Some values are not listed. Use grevy retry --set for those.</p>
          )}
        </fieldset>
      )}
      {copies.length > 0 && (
        <Folded summary="The step’s own copies">
          <p class="warning">
            Editing a copy does not correct the case, except for the row of a loop item. Later steps still get
            the old value.
          </p>
          <ValueFields fields={copies} entries={entries} />
        </Folded>
      )}
      <NewVariableRows variables={added} scopes={scopes} />
      {reason.jobKey !== null && <Tries tries={retries} onChange={setRetries} />}
      <SameAs
        command={retryCommandOf(repair, processInstanceKey, place.elementId)}
        call={steps.map(textOf).join('\n\n')}
      />
      <EditPreview
        processId={processId}
        preview={preview}
        nameOf={(elementId) => nameAmong(model, ofCallers, elementId)}
        refreshesCopies={refreshCopies}
        onRefreshCopies={edits.length > 0 ? setRefreshCopies : undefined}
        onReload={() => {
          entries.clear();
          loaded.reload();
        }}
      >
        {[...refreshable].map((copy) => (
          <Choice
            key={copy}
            isOn={refresh.includes(copy)}
            onChange={(isOn) =>
              setRefresh(isOn ? [...refresh, copy] : refresh.filter((each) => each !== copy))
            }
          >
            Compute {copy} again
          </Choice>
        ))}
        {(repair.force || (preview.isCurrent && rejection !== undefined && isOverridable(rejection))) && (
          <Choice isOn={repair.force} onChange={(isOn) => setForced(isOn ? content : undefined)}>
            Force the correction as it is
          </Choice>
        )}
      </EditPreview>
    </ActionDialog>
  );
}

/** Loads the values that the failed elements read. The server lists them in response to a dry run without edits. */
function useFields(incidents: Repair['incidents'], instanceKeys: readonly string[]) {
  const { path, body } = correctionOf({ incidents });
  const query = useQuery(
    jsonOf(body),
    async (signal) => {
      const dryRun = () => post<CorrectionPreview>(`${path}/dry-run`, body, signal);
      const first = await dryRun();
      // A step may read only a part of a row, so the variables with the whole rows are loaded too.
      const parts = first.steps.flatMap((step) => [...step.fields, ...step.copies]);
      const name = { $in: [...new Set(parts.flatMap((part) => listVariableOf(part.path) ?? []))] };
      const scopeKey = { $in: [...new Set(parts.map((part) => part.scopeKey))] };
      const filter = { processInstanceKey: { $in: instanceKeys }, scopeKey, name };
      const variables = name.$in.length === 0 ? [] : await loadVariables(filter, signal);
      // The fields are read after their rows. If a row moves in between, the server then rejects its edit.
      const { steps, hasMoreSteps } = variables.length === 0 ? first : await dryRun();
      const fields = distinct(steps.flatMap((step) => step.fields));
      const copies = distinct([...fields, ...steps.flatMap((step) => step.copies)]).slice(fields.length);
      const isIncomplete = hasMoreSteps || steps.some((step) => step.isIncomplete);
      return { fields, copies, variables, isIncomplete };
    },
    never,
  );
  return { ...query, isLoading: query.value === undefined && query.rejection === undefined };
}

/**
 * Whether the element has a new incident right after the old one was resolved. For a job that was out of retries, this is always
 * false, because its worker has yet to run.
 */
async function hasFailedAgain({ incidentKey, errorType }: IncidentReason): Promise<boolean> {
  if (isOutOfRetries(errorType)) return false;
  const { elementInstanceKey } = await get<Incident>(`/incidents/${incidentKey}`);
  const { items } = await post<SearchPage<Incident>>('/incidents/search', {
    filter: { elementInstanceKey, state: 'ACTIVE' },
  });
  return items.some((each) => each.incidentKey !== incidentKey);
}

/** Loads the names of all variables in the scopes, so that a new variable cannot overwrite one that the dialog does not show. */
function useVariableNames(processInstanceKey: string, scopeKeys: readonly string[]) {
  const filter = { processInstanceKey, scopeKey: { $in: scopeKeys } };
  const { value = [] } = useQuery(processInstanceKey, (signal) => loadVariables(filter, signal, true), never);
  return value.map(({ name, scopeKey }) => ({ path: formatVariablePath([name]), scopeKey }));
}

function distinct(fields: readonly Field[]): readonly Field[] {
  return [...new Map(fields.map((field) => [idOf(field), field])).values()];
}

function textOf({ method, path, body }: Step): string {
  return callText(method, path, jsonOf(body));
}

function Tries({ tries, onChange }: { tries: number; onChange: (tries: number) => void }) {
  return (
    <div class="field tries">
      <span>Retries</span>
      <div class="stepper">
        <button
          type="button"
          class="square"
          aria-label="Fewer retries"
          disabled={tries === 1}
          onClick={() => onChange(tries - 1)}
        >
          <Icon name="minus" size={11} />
        </button>
        <output class="num">{tries}</output>
        <button type="button" class="square" aria-label="More retries" onClick={() => onChange(tries + 1)}>
          <Icon name="plus" size={11} />
        </button>
      </div>
    </div>
  );
}
