/** One variable: a preview of its value, or the whole value formatted, with its earlier values. */
import type { Items, VariableChange } from '@grevy/api';
import { useMemo, useState } from 'preact/hooks';
import { authorText } from '../format/authors.js';
import { prettyJson } from '../format/json.js';
import { isHiddenValue } from '../server/masks.js';
import { Icon } from '../parts/icon.js';
import { Time } from '../parts/time.js';
import { get } from '../server/request.js';
import { type Concerns, useQuery } from '../server/use-query.js';
import { CopyButton } from '../parts/copy-button.js';
import { splitAtDocuments } from '../values/document-parts.js';
import { JsonPreview, JsonValue } from '../values/json-value.js';
import { isTruncated, type ShownVariable, textToCopy, wholeValueOf } from './whole-values.js';
import { formatQueryRejection } from '../format/rejections.js';

const SHOWN_CHANGES = 20;

export interface VariableContext {
  /** The start date of the instance. */
  readonly startDate: string;
  /** The log position of the moment that is shown; undefined for the present. */
  readonly position: number | undefined;
  readonly concerns: Concerns;
  /** Whether every value is shown whole. */
  readonly isFullView: boolean;
}

interface VariableRowProps {
  readonly variable: ShownVariable;
  /** Whether the variable has had other values before. */
  readonly isChanged: boolean;
  readonly context: VariableContext;
}

export function VariableRow({ variable, isChanged, context }: VariableRowProps) {
  const [isOpen, setOpen] = useState(false);
  const { name, value } = variable;
  const isHidden = isHiddenValue(value);
  return (
    <div class="var">
      <button type="button" class="var-name" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <Icon name="right" size={9} />
        <span>
          <bdi>{name}</bdi> {isChanged && <span class="changed">changed</span>}
        </span>
      </button>
      <div class="var-value">
        {isHidden ? (
          <span class="soft">hidden</span>
        ) : isOpen || context.isFullView ? (
          <WholeValue variable={variable} context={context} />
        ) : (
          <JsonPreview json={value} onMore={() => setOpen(true)} />
        )}
      </div>
      {!isHidden && (
        <CopyButton
          label={`Copy the value of ${name}`}
          text={async () => textToCopy(await wholeValueOf(variable, context.position))}
        />
      )}
      {isOpen && (
        <div class="var-more">
          {isHidden ? (
            <p class="soft">This variable is masked by the server’s configuration.</p>
          ) : (
            <Changes variable={variable} context={context} />
          )}
        </div>
      )}
    </div>
  );
}

type PartProps = Pick<VariableRowProps, 'variable' | 'context'>;

function WholeValue({ variable, context: { position, concerns } }: PartProps) {
  const [showsJson, setShowsJson] = useState(false);
  const isCut = useMemo(() => isTruncated(variable), [variable.value]);
  const { value: loaded, rejection } = useQuery(
    isCut ? `${variable.variableKey} ${position}` : undefined,
    (signal) => wholeValueOf(variable, position, signal),
    concerns,
  );
  const whole = isCut ? loaded : variable.value;
  const json = whole ?? `${variable.value}…`;
  const hasDocuments = useMemo(() => splitAtDocuments(json).some((part) => typeof part !== 'string'), [json]);
  return (
    <>
      {whole === undefined && (
        <p class="var-note soft">
          {(rejection && formatQueryRejection(rejection)) ?? 'Loading the whole value…'}
        </p>
      )}
      <div>{showsJson ? <span class="json">{prettyJson(json)}</span> : <JsonValue json={json} />}</div>
      {hasDocuments && (
        <button type="button" class="link" onClick={() => setShowsJson(!showsJson)}>
          {showsJson ? 'Show as links' : 'Show JSON'}
        </button>
      )}
    </>
  );
}

function Changes({ variable: { variableKey }, context: { startDate, concerns } }: PartProps) {
  const changes = useQuery(
    variableKey,
    (signal) =>
      get<Items<VariableChange>>(`/grevy/variables/${variableKey}/changes?limit=${SHOWN_CHANGES}`, signal),
    concerns,
  ).value?.items;
  return (
    <ol aria-label="Changes">
      {changes?.map((change) => (
        <li key={change.position}>
          <p class="soft">
            <Time date={change.date} /> {authorText(change, startDate)}
          </p>
          {changes.length > 1 && (
            <div class="var-value">
              <JsonPreview json={change.value} />
            </div>
          )}
        </li>
      ))}
    </ol>
  );
}
