/**
 * Reads the details of a request, which is a process instance as the user who started it sees it: its current steps, its outcome,
 * and the variables from which its display name may come.
 */
import type { RequestStep } from '@grevy/api';
import { type CaseVariable, DISPLAY_NAME } from '@grevy/api/search';
import { outcomeName } from '../entities/process-instances/outcome.js';
import type { ProcessInstanceRow } from '../entities/process-instances/row.js';
import type { UserTaskRow } from '../entities/user-tasks/row.js';
import { isNotDropped } from '../entities/variables/row.js';
import { MAX_ELEMENTS_OF_REQUEST, MAX_STEPS_OF_REQUEST } from '../limits.js';
import type { Database, Statement } from '../storage/sqlite.js';
import { ACTIVE } from '../storage/states.js';
import { variablesOf } from '../storage/variables/relations.js';
import { keyTextOf } from './result-rows.js';

export interface FoundStep extends RequestStep {
  /** The instance that the element is in, which may be a called one. */
  readonly processInstanceKey: string;
}

interface ActiveElement extends Pick<UserTaskRow, 'assignee' | 'candidateUsers' | 'candidateGroups'> {
  readonly key: number;
  readonly instance: number;
  /**
   * The key of the enclosing element instance. If there is none, it is the key of the call activity that started this process
   * instance, or null in a root instance.
   */
  readonly parent: number | null;
  readonly name: string | null;
  readonly task: number | null;
}

/**
 * Selects the active element instances of a root instance and its called instances. They are ordered by key, and a child has a
 * higher key than its parent. The LIMIT therefore never keeps a child without its parent.
 */
const ACTIVE_ELEMENTS = `
  WITH tree AS (SELECT key, parentElement FROM processInstances WHERE (key = ?1 OR root = ?1) AND +state = ${ACTIVE}),
  tasks AS MATERIALIZED (
    SELECT t.* FROM tree CROSS JOIN userTasks t INDEXED BY userTasksByInstance ON t.instance = tree.key WHERE t.endedMs IS NULL)
  SELECT e.key, e.instance, coalesce(e.scope, tree.parentElement) AS parent, nullif(trim(m.name), '') AS name,
    tasks.key AS task, assignee, candidateUsers, candidateGroups
  FROM tree CROSS JOIN elementInstances e INDEXED BY elementInstancesByScope ON e.instance = tree.key
  CROSS JOIN elements m ON m.id = e.element LEFT JOIN tasks ON tasks.elementInstance = e.key
  WHERE e.state = ${ACTIVE} ORDER BY e.key LIMIT ${MAX_ELEMENTS_OF_REQUEST}`;

/**
 * Selects the variables from which a process instance may get its display name: the dedicated display name variable, and the
 * variables with which the instance was started. Values written later are excluded, because the name is shown to the user who
 * started the instance, who must not see data such as a worker's `apiKey`.
 */
const CASE_VARIABLES = `
  SELECT n.name, v.value, v.scope FROM ${variablesOf('= ?1', 'v')} CROSS JOIN names n ON n.id = v.name
  WHERE (n.name = '${DISPLAY_NAME}' OR v.scope IS NULL AND NOT v.isTruncated AND v.since > 0 AND v.since < ?)
    AND ${isNotDropped('v')}
  ORDER BY v.key`;

/** The variables from which a process instance may get its display name. */
export interface CaseVariables {
  readonly variables: readonly CaseVariable[];
  readonly localVariables: readonly CaseVariable[];
}

export class RequestDetails {
  readonly #activeElements: Statement<ActiveElement>;
  readonly #outcome: Statement<{ name: string | null }>;
  readonly #caseVariables: Statement<CaseVariable & { readonly scope: number | null }>;

  constructor(database: Database) {
    this.#activeElements = database.prepare(ACTIVE_ELEMENTS);
    this.#outcome = database.prepare(`SELECT ${outcomeName('?1')} AS name`);
    this.#caseVariables = database.prepare(CASE_VARIABLES);
  }

  /**
   * Returns the current steps of a request, which is a process instance as the user who started it sees it. The steps are the
   * innermost active element instances. Those that would be displayed identically are merged into one step. Tasks that are
   * assigned to the user come first.
   */
  stepsOf(
    root: number,
    username: string | undefined,
  ): { steps: readonly FoundStep[]; hasMoreSteps: boolean } {
    const elements = this.#activeElements.all(root);
    const names = new Map<number | null, string | null>();
    for (const { key, parent, name } of elements) names.set(key, name ?? names.get(parent) ?? null);
    const parents = new Set(elements.map(({ parent }) => parent));
    const steps = new Map<string, FoundStep>();
    for (const element of elements.filter(({ key, task }) => task !== null || !parents.has(key))) {
      const step = stepOf(element, names.get(element.key) ?? null);
      const look = JSON.stringify({ ...step, processInstanceKey: undefined, userTaskKey: undefined });
      if (!steps.has(look) && (step.name !== null || step.isUserTask)) steps.set(look, step);
    }
    const isOwn = ({ assignee }: FoundStep) => Number(assignee === username);
    return {
      steps: [...steps.values()]
        .sort((one, other) => isOwn(other) - isOwn(one))
        .slice(0, MAX_STEPS_OF_REQUEST),
      hasMoreSteps: steps.size > MAX_STEPS_OF_REQUEST || elements.length === MAX_ELEMENTS_OF_REQUEST,
    };
  }

  outcomeOf(instance: number): string | null {
    return this.#outcome.get(instance)?.name ?? null;
  }

  caseVariablesOf({ key, since }: Pick<ProcessInstanceRow, 'key' | 'since'>): CaseVariables {
    const all = this.#caseVariables.all(key, since);
    return {
      variables: all.filter(({ scope }) => scope === null),
      localVariables: all.filter(({ scope }) => scope !== null).slice(0, 1),
    };
  }
}

function stepOf(element: ActiveElement, name: string | null): FoundStep {
  const { instance, task, assignee } = element;
  const candidates = (list: string | null) =>
    assignee !== null || list === null ? [] : (JSON.parse(list) as readonly string[]);
  return {
    processInstanceKey: keyTextOf(instance),
    name,
    isUserTask: task !== null,
    assignee,
    candidateUsers: candidates(element.candidateUsers),
    candidateGroups: candidates(element.candidateGroups),
    userTaskKey: keyTextOf(task),
  };
}
