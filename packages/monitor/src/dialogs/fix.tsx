/** Fix and retry: change or add the variables that an incident comes from, then try again. */
import type { SearchPage, Variable, WaitState } from '@grevy/api';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { SameAs } from '../parts/copy.js';
import { Dialog } from '../parts/dialog.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Icon } from '../parts/icon.js';
import { Loading } from '../parts/loading.js';
import { jsonOf } from '../server/json-text.js';
import { get, post, send } from '../server/request.js';
import { callText } from '../format/commands.js';
import {
  HIDDEN,
  isEdited,
  prettyJson,
  typeChangeOf,
  validationErrorOf,
  validationErrorOfNewValue,
} from '../format/json.js';
import { counted } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { NEEDS } from '../sign-in/needs.js';
import { ActionFoot } from './action-foot.js';
import {
  commandsOf,
  correctionPathOf,
  hasFailedAgain,
  type IncidentReason,
  stepsOf,
} from './fix-requests.js';
import { isMultiline, JsonInput } from './json-input.js';
import { missingVariablesIn, type NamedVariable, rangeOfField, variableNamedBy } from './named-variable.js';
import { isBlank, nameErrorOf, type NewVariable, NewVariableFields } from './new-variable.js';
import { OutdatedCopies, outdatedCopiesIn, type OutdatedCopy } from './outdated-copies.js';

interface Field {
  readonly name: string;
  readonly scopeKey: string;
  readonly isMissing: boolean;
  readonly isHidden: boolean;
  /** Set for the variable that the error names. */
  readonly named?: NamedVariable;
  readonly old: string;
  readonly value: string;
}

const MAX_FIELDS = 500;

interface FixProps {
  readonly processInstanceKey: string;
  readonly processId: string | undefined;
  /** The FEEL expressions of the element with the incident. */
  readonly expressions: readonly string[];
  /** Names of scopes by their key. */
  readonly scopes: ReadonlyMap<string, string>;
  /** Undefined only changes variables. */
  readonly place: (WaitState & { readonly reason: IncidentReason }) | undefined;
  /** Whether it opens with the fields of a new variable. */
  readonly isAdding: boolean;
  readonly hasIncident: boolean;
}

export function Fix({
  processInstanceKey,
  processId,
  expressions,
  scopes,
  place,
  isAdding,
  hasIncident,
}: FixProps) {
  const blank = { name: '', value: '', scopeKey: processInstanceKey };
  const [newVariables, setNewVariables] = useState<readonly NewVariable[]>(isAdding ? [blank] : []);
  const [fields, setFields] = useState<readonly Field[]>();
  const [problem, setProblem] = useState<string>();
  const [tries, setTries] = useState(1);
  const [outdated, setOutdated] = useState<readonly OutdatedCopy[]>([]);
  useEffect(() => {
    fieldsOf(processInstanceKey, scopes).then(
      (known) =>
        setFields(
          place === undefined ? known : withNamedFirst(known, place.reason, expressions, processInstanceKey),
        ),
      (error: unknown) => setProblem(formatRejection(error)),
    );
  }, []);
  // The fields arrive after the dialog has opened, so the first one gets the focus only now.
  useEffect(() => {
    const [first] = fields ?? [];
    if (first === undefined || isAdding) return;
    const input = document.querySelector<HTMLInputElement | HTMLTextAreaElement>('.sheet-body [data-first]');
    if (input !== null) selectValue(input, first.named);
    input?.focus();
  }, [fields === undefined]);

  const changed = (fields ?? []).filter(({ value, old }) => isEdited(old, value));
  const added = newVariables.filter((each) => !isBlank(each));
  const nameError = (variable: NewVariable) => nameErrorOf(variable, [...(fields ?? []), ...added]);
  const written = [...changed, ...added.map((each) => ({ ...each, name: each.name.trim() }))];
  const isWrong =
    changed.some(({ value }) => validationErrorOf(value) !== undefined) ||
    added.some(({ value }) => validationErrorOfNewValue(value) !== undefined) ||
    added.some((each) => fields === undefined || nameError(each) !== undefined);
  const isMissing = (fields ?? []).some(({ isMissing, value }) => isMissing && value === '');
  const copies = outdated.filter((copy) => !isAmong(written, copy));
  const chosen = (choice: OutdatedCopy['choice']) => copies.filter((copy) => copy.choice === choice);
  const kept = (fields ?? [])
    .filter((field) => isAmong(chosen('keep'), field))
    .map((field) => (field.isHidden ? { ...field, value: HIDDEN } : field));
  const repair = {
    variables: isWrong ? [] : [...written, ...kept],
    refresh: chosen('refresh').map((copy) => copy.name),
    incident: place?.reason,
    retries: tries,
  };
  const steps = stepsOf(repair);
  const name = place?.elementName ?? '';
  const unaskedIn = (error: unknown) =>
    outdatedCopiesIn(error).filter((copy) => !isAmong([...written, ...outdated], copy));
  const submit = async () => {
    try {
      // An empty correction finds the copies whose sources were edited earlier. Copies exist only in inner scopes.
      if (place !== undefined && fields?.every(({ scopeKey }) => scopeKey === processInstanceKey) !== true)
        await send('POST', correctionPathOf(place.reason), {}).catch((error: unknown) => {
          if (outdatedCopiesIn(error).length === 0 || unaskedIn(error).length > 0) throw error;
        });
      for (const { method, path, body } of steps) await send(method, path, body);
    } catch (error) {
      if (unaskedIn(error).length === 0) throw error;
      setOutdated([...outdated, ...unaskedIn(error)]);
      return undefined;
    }
    if (place === undefined) return { text: 'Variables saved.' };
    // If the search fails, "Retrying" is still true, and the page shows the outcome.
    const isBack = await hasFailedAgain(place.reason).catch(() => false);
    return { text: isBack ? `${name} failed again, and has a new incident.` : `Retrying ${name}.` };
  };
  const title =
    place !== undefined ? `Fix and retry ${name}` : isAdding ? 'Add a variable' : 'Edit variables';
  return (
    <Dialog
      title={title}
      foot={
        <ActionFoot
          effect={effectOf(place === undefined ? undefined : tries, changed, added, fields?.length ?? 0)}
          action={place !== undefined ? 'Retry' : 'Save'}
          needs={NEEDS.repairInstance(processId)}
          isReady={!isWrong && chosen(undefined).length === 0 && (place !== undefined || written.length > 0)}
          send={async () => (isWrong ? undefined : submit())}
        />
      }
    >
      {place !== undefined && (
        <div class="error-box">
          <ErrorMessage message={incidentInPlainWords(place.reason.errorType, place.reason.errorMessage)} />
        </div>
      )}
      {place === undefined && hasIncident && (
        <p class="soft">
          Failed steps and called instances keep their copies of these variables. To correct a failed step,
          change the values in its Fix and retry instead.
        </p>
      )}
      <OutdatedCopies
        copies={copies}
        onChoose={(copy, choice) =>
          setOutdated(outdated.map((each) => (each === copy ? { ...copy, choice } : each)))
        }
      />
      {problem !== undefined ? <p class="red">{problem}</p> : fields === undefined && <Loading />}
      {[...new Set(fields?.map(({ scopeKey }) => scopeKey))].map((scopeKey, number) => (
        <Scope
          key={scopeKey}
          name={scopes.get(scopeKey) ?? scopeKey}
          isOpen={!isAdding && (number === 0 || place === undefined)}
        >
          {fields?.map(
            (field, index) =>
              field.scopeKey === scopeKey && (
                <VariableField
                  key={field.name}
                  field={field}
                  isFirst={index === 0}
                  onChange={(value) =>
                    setFields(fields.map((each) => (each === field ? { ...field, value } : each)))
                  }
                />
              ),
          )}
        </Scope>
      ))}
      {fields?.length === 0 && <p class="soft">This instance has no variables.</p>}
      {newVariables.map((variable, index) => (
        <NewVariableFields
          key={index}
          variable={variable}
          nameError={nameError(variable)}
          scopes={scopes}
          onChange={(next) => setNewVariables(newVariables.map((each) => (each === variable ? next : each)))}
        />
      ))}
      <button type="button" class="add-variable" onClick={() => setNewVariables([...newVariables, blank])}>
        Add variable
      </button>
      {isMissing && <p class="soft">Without a value for the missing variable, the retry will fail again.</p>}
      {place?.reason.jobKey !== undefined && place.reason.jobKey !== null && (
        <Tries tries={tries} onChange={setTries} />
      )}
      {steps.length > 0 && (
        <SameAs
          command={commandsOf(repair, [...scopes.keys()]).join('\n')}
          call={steps.map(({ method, path, body }) => callText(method, path, jsonOf(body))).join('\n\n')}
        />
      )}
    </Dialog>
  );
}

type VariableId = Pick<Field, 'name' | 'scopeKey'>;

function isAmong(variables: readonly VariableId[], { name, scopeKey }: VariableId): boolean {
  return variables.some((each) => each.name === name && each.scopeKey === scopeKey);
}

function selectValue(input: HTMLInputElement | HTMLTextAreaElement, named: NamedVariable | undefined): void {
  const range = rangeOfField(input.value, named?.fields ?? []);
  if (range !== undefined) input.setSelectionRange(...range);
}

interface ScopeProps {
  /** Of the element, or of the process. */
  readonly name: string;
  readonly isOpen: boolean;
  readonly children: ComponentChildren;
}

/** The cause is mostly in the innermost scope, so the others are folded until somebody wants them. */
function Scope({ name, isOpen, children }: ScopeProps) {
  const title = `Variables of ${name}`;
  return isOpen ? (
    <fieldset>
      <legend>{title}</legend>
      {children}
    </fieldset>
  ) : (
    <details class="same">
      <summary>
        <Icon name="right" size={10} />
        {title}
      </summary>
      {children}
    </details>
  );
}

function VariableField({
  field,
  isFirst,
  onChange,
}: {
  field: Field;
  isFirst: boolean;
  onChange: (value: string) => void;
}) {
  const { name, old, value, isMissing, isHidden, named } = field;
  const hint = isMissing
    ? 'Missing variable'
    : named && `The error refers to ${[name, ...named.fields].join('.')}`;
  const isChanged = isEdited(old, value);
  const validationError = isChanged ? validationErrorOf(value) : undefined;
  const typeChange = isChanged ? typeChangeOf(old, value) : undefined;
  return (
    <label class={`field${validationError === undefined ? '' : ' wrong'}`}>
      <span>{name}</span>
      <JsonInput
        old={old}
        value={value}
        isWrong={validationError !== undefined}
        isFirst={isFirst}
        placeholder={isMissing ? 'Enter a JSON value' : isHidden ? 'hidden' : ''}
        // Tab selects the whole text of an input, with the quotes of a string.
        onKeyUp={({ key, currentTarget }) => key === 'Tab' && selectValue(currentTarget, named)}
        onChange={onChange}
      />
      {validationError !== undefined ? (
        <em>{validationError}</em>
      ) : typeChange !== undefined ? (
        <em class="type-change">{typeChange}</em>
      ) : isChanged && !isMissing && !isHidden && !isMultiline(old) ? (
        <em class="was">was {old}</em>
      ) : (
        hint !== undefined && <em class="hint">{hint}</em>
      )}
    </label>
  );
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

/** The variables of the innermost scope come first, because the cause is most often there. */
async function fieldsOf(
  processInstanceKey: string,
  scopes: ReadonlyMap<string, string>,
): Promise<readonly Field[]> {
  const order = [...scopes.keys()].reverse();
  const filter = { processInstanceKey, scopeKey: { $in: order } };
  const sort = [{ field: 'name', order: 'ASC' }];
  const { items } = await post<SearchPage<Variable>>('/variables/search', {
    filter,
    sort,
    page: { limit: MAX_FIELDS },
  });
  const whole = await Promise.all(
    items.map((each) =>
      each.isTruncated ? get<Variable>(`/variables/${each.variableKey}`) : Promise.resolve(each),
    ),
  );
  return whole
    .sort((a, b) => order.indexOf(a.scopeKey) - order.indexOf(b.scopeKey))
    .map(({ name, scopeKey, value: text }): Field => {
      // A masked value stays unless somebody types another one. The server also keeps the masked fields of an edited object.
      const isHidden = text === HIDDEN;
      const value = isHidden ? '' : prettyJson(text);
      return { name, scopeKey, isMissing: false, isHidden, old: value, value };
    });
}

/** Adds the variables that the error calls missing, and puts them first; without any, the variable that the error names. */
function withNamedFirst(
  known: readonly Field[],
  incident: IncidentReason,
  expressions: readonly string[],
  scopeKey: string,
): readonly Field[] {
  const missing = missingVariablesIn(incident.errorMessage)
    .filter((name) => !known.some((field) => field.name === name))
    .map((name): Field => ({ name, scopeKey, isMissing: true, isHidden: false, old: '', value: '' }));
  if (missing.length > 0) return [...missing, ...known];
  const named = variableNamedBy(incident, known, expressions);
  const first = known.find(({ name }) => name === named?.name);
  if (named === undefined || first === undefined) return known;
  return [{ ...first, named }, ...known.filter((field) => field !== first)];
}

function effectOf(
  tries: number | undefined,
  changed: readonly Field[],
  added: readonly NewVariable[],
  count: number,
): string {
  const namesOf = (variables: readonly NewVariable[]) => variables.map(({ name }) => name.trim()).join(', ');
  const changes =
    tries === undefined ? `${changed.length} of ${counted(count, 'variable')}` : namesOf(changed);
  const writes = [
    ...(changed.length === 0 ? [] : [`changes ${changes}`]),
    ...(added.length === 0 ? [] : [`adds ${namesOf(added)}`]),
  ].join(' and ');
  const retries = tries === undefined ? '' : `retries ${tries === 1 ? 'once' : `up to ${tries} times`}`;
  const effect = [writes, retries].filter((part) => part !== '').join(', then ');
  return effect === '' ? 'No changes yet.' : `${effect.charAt(0).toUpperCase()}${effect.slice(1)}.`;
}
