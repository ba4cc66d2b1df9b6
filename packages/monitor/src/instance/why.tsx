/** The status panel of an instance. It lists all wait states, or shows the status of the selected element. */
import type { IncidentGroup, Items, WaitState } from '@grevy/api';
import { useState } from 'preact/hooks';
import { setQuery } from '../address.js';
import { drawnIdOf, type Model, nameIn } from '../diagram/model.js';
import { ActivateElement } from '../dialogs/activate-element.js';
import { Folded } from '../parts/folded.js';
import { State } from '../parts/icon.js';
import { Loading } from '../parts/loading.js';
import { openDialog } from '../parts/stage.js';
import { Time } from '../parts/time.js';
import { WriteButton } from '../parts/write-button.js';
import { useNames } from '../people/names.js';
import { useMayRepair } from '../sign-in/repairs.js';
import { get } from '../server/request.js';
import { ofDefinition, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { outcomeOf } from '../format/outcome.js';
import { counted, numberText } from '../format/numbers.js';
import { messageOf, type ReasonMessages, whileSuspended } from '../format/reasons.js';
import { STATE_WORDS } from '../format/states.js';
import { between, durationText, timeText } from '../format/times.js';
import type { InstanceFacts } from './instance-facts.js';
import { DecisionLink } from './decision-link.js';
import { isOptional } from './optional-events.js';
import { Reason } from './reason.js';
import { rowNameOf } from './row-name.js';

interface WhyProps {
  readonly facts: InstanceFacts | undefined;
  readonly model: Model | undefined;
  readonly places: readonly WaitState[];
  readonly selected: string | undefined;
  readonly isPast: boolean;
  readonly isPlaying: boolean;
  readonly pastElements: readonly {
    readonly elementInstanceKey: string;
    readonly elementId: string;
    readonly hasIncident: boolean;
    readonly type: string;
  }[];
  readonly pastDate: string;
  readonly onFix: (place: WaitState) => void;
}

/** How many wait states are shown at a time. A multi-instance task over a long list has one wait state for each item. */
const SHOWN_REASONS = 50;

/**
 * The sort order of wait states: a suspension, then incidents, then work that nobody is doing, then waits that end by themselves.
 */
const RANK = ['suspended', 'incident', 'idle', 'active', 'wait'];

export function Why({
  facts,
  model,
  places,
  selected,
  isPast,
  isPlaying,
  pastElements,
  pastDate,
  onFix,
}: WhyProps) {
  const isSuspended = facts?.instance.state === 'SUSPENDED';
  const around = {
    names: useNames(),
    mayRepair: useMayRepair(facts?.instance.processDefinitionId),
    jobTypes: facts?.jobTypes,
    problems: facts?.problems,
    process: facts?.instance,
    nameOf: (id: string) => nameIn(model, id),
    sourcesOf: (ids: readonly string[]) => ids.map((id) => nameIn(model, model?.flows.get(id)?.source ?? id)),
    now: Date.now(),
  };
  const all = places
    .filter(
      ({ elementId, reason }) =>
        selected === undefined ||
        [elementId, drawnIdOf(elementId)].includes(selected) ||
        targetOf(reason) === selected,
    )
    .map((place) => ({
      place,
      words: isSuspended ? whileSuspended(place, around) : messageOf(place, around),
    }))
    .sort((a, b) => RANK.indexOf(a.words.state) - RANK.indexOf(b.words.state));
  const isFolding = selected === undefined && all.some(({ place }) => !isOptional(place));
  const optional = all.filter(({ place }) => isFolding && isOptional(place));
  const reasons = all.filter(({ place }) => !isFolding || !isOptional(place));
  const definitionKey = facts?.instance.processDefinitionKey;
  const groups = useQuery(
    places.some(({ reason }) => reason.kind === 'INCIDENT') ? definitionKey : undefined,
    (signal) =>
      get<Items<IncidentGroup>>(`/grevy/incidents/groups?processDefinitionKey=${definitionKey}`, signal),
    ofDefinition(definitionKey),
  ).value;
  const [limit, setLimit] = useState(SHOWN_REASONS);
  const showMore = (total: number) =>
    total > limit && (
      <button type="button" class="link" onClick={() => setLimit(limit + SHOWN_REASONS)}>
        Show more ({numberText(total - limit)})
      </button>
    );
  const past = pastElements.filter(({ elementId }) => selected === undefined || elementId === selected);
  const offersActivation = reasons.some(({ words }) => words.actions.includes('activate'));
  const adHocKey = isPast || isSuspended || offersActivation ? undefined : activeAdHocKey(facts, selected);
  // The count skips multi-instance bodies, whose items are listed separately, and the entry for a suspension.
  const count = reasons.filter(
    ({ place }) => !['MULTI_INSTANCE', 'SUSPENDED'].includes(place.reason.kind),
  ).length;
  const title =
    selected !== undefined
      ? nameIn(model, selected)
      : isPast
        ? `Active at ${timeText(pastDate)}`
        : reasons.length === 0
          ? 'Status'
          : `Wait states (${numberText(Math.max(1, count))})`;
  const reasonOf = ({ place, words }: { place: WaitState; words: ReasonMessages }) => (
    <Reason
      key={`${place.elementInstanceKey} ${place.elementId} ${place.reason.kind} ${targetOf(place.reason)}`}
      instanceKey={facts?.instance.processInstanceKey}
      processId={facts?.instance.processDefinitionId}
      place={place}
      rowName={() => facts && rowNameOf(place.elementInstanceKey, facts)}
      words={words}
      model={model}
      groups={groups?.items ?? []}
      tenantId={facts?.instance.tenantId ?? '<default>'}
      isSelected={selected !== undefined}
      isPlaying={isPlaying}
      onFix={onFix}
    />
  );
  return (
    <section class="why" aria-label="Status">
      <div class="head">
        <h2>{title}</h2>
        {selected !== undefined && (
          <button type="button" class="link" onClick={() => setQuery({ element: '' })}>
            Show all
          </button>
        )}
      </div>
      {isPlaying && (
        <p class="soft playing">
          Each click completes one step without changing variables. Press <kbd>n</kbd> for the next step.
        </p>
      )}
      {facts === undefined && <Loading />}
      {/* A past state has no buttons, so the list itself is focusable to let the keyboard scroll it. */}
      <ul tabIndex={isPast && past.length > 0 ? 0 : undefined}>
        {reasons.slice(0, limit).map(reasonOf)}
        {isPast &&
          past.slice(0, limit).map(({ elementInstanceKey, elementId, hasIncident }) => {
            const startDate = startOf(elementInstanceKey, facts);
            return (
              <li class="wait" key={elementInstanceKey}>
                <State name={hasIncident ? 'incident' : 'active'} size={14} />
                <div>
                  <b>
                    {nameIn(model, elementId)} {hasIncident ? 'had an incident' : 'was active'}
                  </b>
                  {startDate !== null && (
                    <p class="soft num">
                      Since <Time date={startDate} />
                    </p>
                  )}
                </div>
              </li>
            );
          })}
      </ul>
      {showMore(reasons.length)}
      {optional.length > 0 && (
        <Folded
          class="optional"
          isOpen={isPlaying}
          summary={`Optional events (${numberText(optional.length)})`}
        >
          <ul>{optional.slice(0, limit).map(reasonOf)}</ul>
          {showMore(optional.length)}
        </Folded>
      )}
      {facts !== undefined && reasons.length === 0 && past.length === 0 && (
        <p class="nothing">
          {nothingText(facts, selected, isPast)}{' '}
          {selected !== undefined && <DecisionLink facts={facts} elementId={selected} />}
        </p>
      )}
      {adHocKey !== undefined && selected !== undefined && (
        <WriteButton
          needs={NEEDS.updateInstance(facts?.instance.processDefinitionId)}
          onClick={() =>
            openDialog(<ActivateElement model={model} subProcessId={selected} subProcessKey={adHocKey} />)
          }
        >
          Activate element…
        </WriteButton>
      )}
    </section>
  );
}

/**
 * Returns the element instance key of an ad-hoc sub-process that has exactly one active instance, and undefined for any other
 * element.
 */
function activeAdHocKey(facts: InstanceFacts | undefined, elementId: string | undefined): string | undefined {
  const active = (facts?.history.rows ?? []).filter(
    ({ entry }) =>
      entry.elementId === elementId && entry.type === 'AD_HOC_SUB_PROCESS' && entry.state === 'ACTIVE',
  );
  return active.length === 1 ? active[0]?.entry.elementInstanceKey : undefined;
}

function startOf(elementInstanceKey: string, facts: InstanceFacts | undefined): string | null {
  const row = facts?.history.rows.find(({ entry }) => entry.elementInstanceKey === elementInstanceKey);
  return row?.entry.startDate ?? null;
}

function targetOf(reason: WaitState['reason']): string | undefined {
  return 'targetElementId' in reason ? reason.targetElementId : undefined;
}

const INSTANCE_TEXTS = {
  active: 'The instance is moving on to its next element.',
  done: 'This instance has completed.',
  cancelled: 'This instance was canceled.',
  unknown: 'This instance has ended. Its outcome is unknown, because part of the history is missing.',
} as const;

function nothingText(
  { instance, history }: InstanceFacts,
  selected: string | undefined,
  isPast: boolean,
): string {
  if (selected === undefined) {
    if (isPast) return 'No element was active at this moment.';
    return INSTANCE_TEXTS[outcomeOf(instance) ?? 'active'];
  }
  const entries = history.rows.filter(({ entry }) => entry.elementId === selected).map(({ entry }) => entry);
  const last = entries.at(-1);
  if (last === undefined) return instance.endDate === null ? 'Not reached yet.' : 'Not reached.';
  if (last.isOutcomeUnknown) return 'The outcome is unknown, because part of the history is missing.';
  if (entries.some(({ state }) => state === 'ACTIVE')) return 'Active. Elements inside it are still running.';
  const took = last.startDate === null ? '' : ` after ${durationText(between(last.startDate, last.endDate))}`;
  // A multi-instance body has the same element ID as its iterations, but only the iterations count as executions.
  const runs = entries.filter(({ type }) => type !== 'MULTI_INSTANCE_BODY').length;
  if (runs === 0) return 'Ended without processing any item.';
  const outcome = `${last.state === 'TERMINATED' ? STATE_WORDS.canceled : STATE_WORDS.completed}${took}`;
  return runs === 1
    ? `${outcome}.`
    : `Executed ${counted(runs, 'time')}. Last execution: ${outcome.toLowerCase()}.`;
}
