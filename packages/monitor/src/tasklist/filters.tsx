/** The inbox's filters. When expanded, each filter is a drop-down list. When collapsed, only the active filters are shown. */
import type { InboxItem, Workload } from '@grevy/api';
import type { ComponentChildren } from 'preact';
import { Icon } from '../parts/icon.js';
import { type Names, useNames } from '../people/names.js';
import { get } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import {
  DUE_FILTERS,
  type Filters as Values,
  hasSeveralAssignees,
  type ListState,
  PRIORITY_FILTERS,
} from './list-address.js';
import { nameOf, processNameOf } from './task-facts.js';

type Value = string | null | undefined;

interface Choice {
  readonly name: keyof Values;
  readonly options: readonly Value[];
  readonly format: (value: string | null) => string;
}

interface FiltersProps {
  readonly list: ListState;
  readonly items: readonly InboxItem[];
  readonly isUnfolded: boolean;
  readonly onChange: (filters: Values) => void;
  /** Additional buttons to show below the filters. */
  readonly children: ComponentChildren;
}

export function Filters({ list, items, isUnfolded, onChange, children }: FiltersProps) {
  const { filters } = list;
  const { labels } = texts.filters;
  // The options of the filters come from the workload endpoint, which lists the groups, assignees and names of all open tasks.
  // While the filters are collapsed, the endpoint is queried only to get the name of a selected process.
  const { value: workload } = useQuery(
    isUnfolded || filters.process !== undefined ? 'choices' : undefined,
    (signal) => get<Workload>('/grevy/workload', signal),
    never,
  );
  const choices = choicesOf(list, items, workload, useNames());
  // Choosing a process clears the task filter, because task names belong to a process.
  const set = (name: keyof Values, value: Value) =>
    onChange({
      ...filters,
      ...(name === 'process' && value !== undefined && { task: undefined }),
      [name]: value,
    });
  const active = choices.flatMap(({ name, format }) => {
    const value = filters[name];
    return value === undefined ? [] : [{ name, text: `${labels[name]}: ${format(value)}` }];
  });

  if (!isUnfolded) {
    if (active.length === 0) return null;
    return (
      <div class="chips">
        {active.map(({ name, text }) => (
          <button
            key={name}
            type="button"
            aria-label={texts.filters.remove(text)}
            onClick={() => set(name, undefined)}
          >
            <span class="cut">{text}</span>
            <Icon name="close" size={10} />
          </button>
        ))}
      </div>
    );
  }
  return (
    <div class="filter-choices" role="group" aria-label={texts.filters.title}>
      {choices.map(({ name, options, format }) => (
        <label key={name}>
          <span>{labels[name]}</span>
          <select
            value={options.indexOf(filters[name])}
            onChange={({ currentTarget }) => set(name, options[Number(currentTarget.value)])}
          >
            {options.map((value, index) => (
              <option key={index} value={index}>
                {value === undefined ? texts.filters.any : format(value)}
              </option>
            ))}
          </select>
        </label>
      ))}
      <div class="task-actions">
        {children}
        {active.length > 0 && (
          <button type="button" class="ghost" onClick={() => onChange({})}>
            {texts.filters.clear}
          </button>
        )}
      </div>
    </div>
  );
}

/**
 * Returns the options of each filter. They come from three sources: the workload endpoint, which covers only open tasks; the
 * tasks in the current list, which may be completed; and the values that are currently selected.
 */
function choicesOf(
  { view, filters }: ListState,
  items: readonly InboxItem[],
  workload: Workload | undefined,
  names: Names,
): readonly Choice[] {
  const rows = items.map(({ task }) => task);
  const groups = workload?.groups ?? [];
  const tasks = [...rows.map((task) => ({ ...task, taskName: nameOf(task) })), ...(workload?.tasks ?? [])];
  const processNames = new Map(tasks.map((each) => [each.processDefinitionId, processNameOf(each)]));
  const ofProcess = tasks.filter(
    (each) => (filters.process ?? each.processDefinitionId) === each.processDefinitionId,
  );

  /**
   * Builds a filter whose options are sorted by label.
   * @param none the label of the option for null, if the filter has that option
   */
  const alphabetical = (
    name: keyof Values,
    values: readonly Value[],
    formatId: (id: string) => string,
    none?: string,
  ): Choice => {
    const ids = [...new Set([...values, filters[name]])].filter((value) => typeof value === 'string');
    ids.sort((one, other) => formatId(one).localeCompare(formatId(other), texts.language));
    const options = [undefined, ...(none === undefined ? [] : [null]), ...ids];
    return { name, options, format: (value) => (value === null ? (none ?? '') : formatId(value)) };
  };
  const fixed = (
    name: keyof Values,
    values: readonly string[],
    words: Readonly<Record<string, string>>,
  ): Choice => ({
    name,
    options: [undefined, ...values],
    format: (value) => words[value ?? ''] ?? '',
  });
  const groupIds = [
    ...groups.map((each) => each.candidateGroup),
    ...rows.flatMap((task) => task.candidateGroups),
  ];
  const assignees = [...groups.flatMap((each) => each.assignees), ...rows].map(({ assignee }) => assignee);
  return [
    alphabetical('process', [...processNames.keys()], (id) => processNames.get(id) ?? id),
    alphabetical(
      'task',
      ofProcess.map(({ taskName }) => taskName),
      (name) => name,
    ),
    alphabetical('group', groupIds, names.group, texts.workload.noGroup),
    ...(hasSeveralAssignees(view)
      ? [alphabetical('assignee', assignees, names.user, texts.task.nobody)]
      : []),
    ...(view === 'done' ? [] : [fixed('due', DUE_FILTERS, texts.filters.due)]),
    fixed('priority', PRIORITY_FILTERS, texts.filters.priority),
  ];
}
