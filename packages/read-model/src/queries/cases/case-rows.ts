/** Reads the values that can serve as the display name of a process instance, for many instances or user tasks at a time. */
import { type CaseSources, type CaseVariable, DISPLAY_NAME, IDENTIFIER_ENDINGS } from '@grevy/api/search';
import { isNotDropped, type VariableRow as StoredVariable } from '../../entities/variables/row.js';
import type { MaskedNames } from '../../masking/masked-names.js';
import { columnAtEnd } from '../../search/ended-task-variables.js';
import { isReadFrom } from '../../storage/long-search.js';
import { type Columns, manyRows } from '../../storage/many-rows.js';
import type { NameRow } from '../../storage/shared-rows.js';
import type { Database } from '../../storage/sqlite.js';
import { variablesOf, variablesWithKeys } from '../../storage/variables/relations.js';

export type CaseKind = 'process-instances' | 'user-tasks';

interface SubjectRow {
  readonly key: number;
  readonly instance: number;
  /** The key of the root instance, or null unless the instance was called. */
  readonly root: number | null;
  /** The key of the user task's element instance. This field and the next two are null if the row is a process instance. */
  readonly scope: number | null;
  readonly taskName: string | null;
  readonly processName: string | null;
  /** 1 for a completed or canceled user task. */
  readonly isEndedTask: number;
  readonly processDefinitionId: string;
  readonly businessId: string | null;
}

export interface CaseRow extends SubjectRow, CaseSources {
  /**
   * The local variable that may serve as the display name of the process instance. If the row is a user task, it is the task's
   * own variable. If the row is a process instance, it is the oldest suitable local variable.
   */
  readonly localVariables: readonly CaseVariable[];
}

type VariableRow = Pick<StoredVariable, 'key' | 'isTruncated' | 'instance' | 'scope' | 'name' | 'value'>;

/** The variables of one process instance whose values may serve as its display name. */
interface NamingVariables {
  readonly own: CaseVariable[];
  /**
   * The keys of the variables in the instance's root scope. They include variables whose current value is too long to be the
   * instance's display name.
   */
  readonly ownKeys: number[];
  /** The local variables, keyed by their scope, in the order of their creation. */
  readonly local: Map<number, CaseVariable>;
}

const OF_INSTANCE = {
  instance: 'i.key',
  root: 'nullif(i.root, i.key)',
  processDefinitionId: 'p.processId',
  businessId: 'i.businessId',
};

const SUBJECTS: Readonly<Record<CaseKind, { readonly columns: Columns<SubjectRow>; readonly from: string }>> =
  {
    'process-instances': {
      columns: {
        ...OF_INSTANCE,
        key: 'i.key',
        scope: 'NULL',
        taskName: 'NULL',
        processName: 'NULL',
        isEndedTask: '0',
      },
      from: 'processInstances i ON i.key = listed.value',
    },
    'user-tasks': {
      columns: {
        ...OF_INSTANCE,
        key: 't.key',
        scope: 't.elementInstance',
        taskName: 'e.name',
        processName: 'd.name',
        isEndedTask: 't.endedMs IS NOT NULL',
      },
      from: `userTasks t ON t.key = listed.value CROSS JOIN processInstances i ON i.key = t.instance
        CROSS JOIN elements e ON e.id = t.element CROSS JOIN definitions d ON d.key = e.definition`,
    },
  };

const NAMING_NAMES = `SELECT id, name FROM names
  WHERE name = '${DISPLAY_NAME}' OR ${IDENTIFIER_ENDINGS.map((ending) => `name GLOB '*${ending}'`).join(' OR ')}`;

const AT_END_OF_TASK = `SELECT n.name, ${columnAtEnd('?1', 'v', 'value')} AS value
  FROM ${variablesWithKeys('SELECT value AS wanted FROM json_each(?2)', 'v')} CROSS JOIN names n ON n.id = v.name
  WHERE NOT ${columnAtEnd('?1', 'v', 'isTruncated')}`;

export class CaseRows {
  readonly #names: ReadonlyMap<number, string>;
  /**
   * The variables by process instance. Those of the last read are kept, because all tasks of a multi-instance activity need the
   * same variables.
   */
  readonly #variables = new Map<number, NamingVariables>();

  constructor(
    private readonly database: Database,
    private readonly kind: CaseKind,
    masked: MaskedNames | undefined,
  ) {
    const names = database.prepare<NameRow>(NAMING_NAMES).all();
    this.#names = new Map(names.flatMap(({ id, name }) => (masked?.has(name) === true ? [] : [[id, name]])));
  }

  /** Returns the rows in the order of the keys. */
  of(keys: readonly number[]): readonly CaseRow[] {
    const { columns, from } = SUBJECTS[this.kind];
    const subjects = manyRows<SubjectRow>(
      this.database,
      columns,
      `FROM json_each(?) listed CROSS JOIN ${from} CROSS JOIN processes p ON p.id = i.process`,
      [JSON.stringify(keys)],
    );
    this.#readVariables(new Set(subjects.map(({ instance }) => instance)));
    return subjects.map((subject) => {
      const { own = [], ownKeys = [], local } = this.#variables.get(subject.instance) ?? {};
      const displayName = subject.scope === null ? local?.values().next().value : local?.get(subject.scope);
      // The row is changed in place, because copying it would take a tenth of the whole search.
      return Object.assign(subject, {
        variables: subject.isEndedTask === 1 ? this.#atEndOf(subject.key, ownKeys) : own,
        localVariables: displayName === undefined ? [] : [displayName],
      });
    });
  }

  #atEndOf(task: number, variableKeys: readonly number[]): readonly CaseVariable[] {
    return this.database.prepare<CaseVariable>(AT_END_OF_TASK).all(task, JSON.stringify(variableKeys));
  }

  #readVariables(instances: ReadonlySet<number>): void {
    for (const kept of this.#variables.keys()) if (!instances.has(kept)) this.#variables.delete(kept);
    const unread = [...instances].filter((instance) => !this.#variables.has(instance));
    for (const instance of unread) this.#variables.set(instance, { own: [], ownKeys: [], local: new Map() });
    const rows = manyRows<VariableRow>(
      this.database,
      {
        key: 'v.key',
        isTruncated: 'v.isTruncated',
        instance: 'v.instance',
        scope: 'v.scope',
        name: 'v.name',
        value: 'v.value',
      },
      `FROM ${variablesOf('IN (SELECT value FROM json_each(?1))', 'v')}
       WHERE ${isReadFrom('v')} AND v.name IN (SELECT value FROM json_each(?))
       AND (v.scope IS NULL OR v.name IN (SELECT id FROM names WHERE name = '${DISPLAY_NAME}')) AND ${isNotDropped('v')}`,
      [JSON.stringify(unread), JSON.stringify([...this.#names.keys()])],
    );
    for (const { key, isTruncated, instance, scope, name, value } of rows) {
      const variable = { name: this.#names.get(name) ?? '', value };
      const known = this.#variables.get(instance);
      if (scope === null) known?.ownKeys.push(key);
      if (isTruncated === 1) continue;
      if (scope === null) known?.own.push(variable);
      else known?.local.set(scope, variable);
    }
  }
}
