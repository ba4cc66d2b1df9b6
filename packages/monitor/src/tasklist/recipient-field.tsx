/** A combo box for the user or group that gets a task. The server searches, because there may be thousands (ADR 205). */
import type { Recipient, Recipients } from '@grevy/api';
import { useEffect, useRef, useState } from 'preact/hooks';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { formatProblem } from './problems.js';

const TYPING_PAUSE_MS = 150;

export interface ChosenRecipient extends Recipient {
  /** Whether this recipient is only the typed text, which matches no known user or group. */
  readonly isUnknown?: true;
}

interface RecipientFieldProps {
  readonly userTaskKeys: readonly string[];
  readonly chosen: ChosenRecipient | undefined;
  readonly onChange: (chosen: ChosenRecipient | undefined) => void;
}

export function RecipientField({ userTaskKeys, chosen, onChange }: RecipientFieldProps) {
  const [typed, setTyped] = useState('');
  const [search, setSearch] = useState('');
  const [moved, setMoved] = useState<number>();
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed.trim()), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const { value, rejection } = useQuery(
    search,
    (signal) => post<Recipients>('/grevy/people/recipients/search', { userTaskKeys, search }, signal),
    never,
  );
  // The old options stay visible while new ones load, but Enter must not select an option from an earlier search.
  const last = useRef<{ readonly search: string; readonly found: Recipients } | undefined>(undefined);
  if (value !== undefined) last.current = { search, found: value };
  const found = last.current?.found;
  const isCurrent = last.current?.search === typed.trim();
  const options = last.current === undefined ? [] : optionsOf(last.current.found, last.current.search);
  const isOpen = chosen === undefined && options.length > 0;
  // The first option is preselected only if the server has found a match. An unknown name must be selected explicitly.
  const suggested = search !== '' && found?.items.length !== 0 ? 0 : undefined;
  const active = isOpen && isCurrent ? (moved ?? suggested) : undefined;
  useEffect(() => {
    document.getElementById(`recipient-${active}`)?.scrollIntoView({ block: 'nearest' });
  }, [active]);

  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const option = options[active ?? -1];
    if (step !== undefined && options.length > 0) {
      onChange(undefined);
      setMoved(((active ?? (step === 1 ? -1 : 0)) + step + options.length) % options.length);
    } else if (event.key === 'Enter' && option !== undefined && !event.isComposing) {
      onChange(option);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const words = texts.reassign;
  const nobody =
    userTaskKeys.length > 1 ? `${words.nobodyFound} ${words.needsCommonCandidate}` : words.nobodyFound;
  const hint = found?.hasMore === true ? words.typeForMore : options.length === 0 ? nobody : '';
  return (
    <div class="recipient">
      <label class="field">
        <span>{words.to}</span>
        <input
          role="combobox"
          aria-autocomplete="list"
          aria-expanded={isOpen}
          aria-controls="recipients"
          aria-activedescendant={active === undefined ? undefined : `recipient-${active}`}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          placeholder={words.placeholder}
          value={chosen === undefined ? typed : (chosen.name ?? chosen.id)}
          onKeyDown={onKeyDown}
          onInput={({ currentTarget }) => {
            setTyped(currentTarget.value);
            setMoved(undefined);
            onChange(undefined);
          }}
        />
      </label>
      <ul id="recipients" role="listbox" aria-label={words.options} hidden={!isOpen}>
        {options.map((option, index) => (
          <li
            key={`${option.type} ${option.id}`}
            id={`recipient-${index}`}
            role="option"
            aria-selected={index === active}
            // Keeps the focus in the input when an option is clicked.
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => onChange(option)}
          >
            <bdi class="cut">{option.name ?? option.id}</bdi>{' '}
            <span class="soft cut">{detailsOf(option)}</span>
          </li>
        ))}
      </ul>
      <p class={rejection === undefined ? 'soft' : 'red'} role="status">
        {rejection !== undefined
          ? formatProblem(rejection)
          : chosen === undefined && found !== undefined && hint}
      </p>
    </div>
  );
}

/**
 * Returns the options for a search. If the server does not know all users, the typed text is offered too, both as a user and as a
 * group.
 */
function optionsOf({ items, isComplete }: Recipients, text: string): readonly ChosenRecipient[] {
  if (isComplete || text === '' || items.some(({ id }) => id === text)) return items;
  const unknown = (type: Recipient['type']) =>
    ({ type, id: text, name: null, canOpen: null, isUnknown: true }) as const;
  return [...items, unknown('USER'), unknown('GROUP')];
}

function detailsOf({ type, id, name, canOpen, isUnknown }: ChosenRecipient): string {
  const words = texts.reassign;
  if (isUnknown === true) return words.unknown[type];
  const kind = type === 'GROUP' ? words.group : name !== null && name !== id && id;
  return [kind, canOpen === false && words.noAccess].filter(Boolean).join(' · ');
}
