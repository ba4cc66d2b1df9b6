/**
 * Generates a random multi-instance loop that fails at one item of its input list, a correction of that list, and equivalent ways
 * to express the correction.
 */
import type { Dice } from '../../dice.js';
import type { Item } from '../searches/item.js';

export interface Row extends Item {
  readonly id: string;
  readonly iban: string;
  readonly amount: number;
  readonly rank: number;
}

/** One way to express a change in a request: as whole variables, or as edits by path. */
export interface Wording extends Item {
  readonly variables?: Item;
  readonly edits?: readonly Item[];
}

export interface DrawnLoop {
  /**
   * The processes, in the simulator's text notation for models. The first process has the ID of the generated test case, which is
   * also the type of all jobs.
   */
  readonly model: string;
  /** Whether the loop is in a called process, which has its own copy of the list. */
  readonly isLoopCalled: boolean;
  readonly rows: readonly Row[];
  /** `finished` is the number of jobs that complete before the correction, and `failed` the number that fail after them. */
  readonly finished: number;
  readonly failed: number;
  /**
   * The loop's input list with changed sort ranks, which replaces the original before a job fails. It is undefined if the list
   * does not change while the loop runs.
   */
  readonly rerankedRows: readonly Row[] | undefined;
  readonly corrected: readonly Row[];
  readonly wordings: readonly Wording[];
  /** Whether the scenario fixes the failed loop by setting variables and retrying, instead of by sending a correction request. */
  readonly setsVariables: boolean;
  readonly refreshesCopies: boolean;
  readonly isSentTwice: boolean;
}

export function drawLoop(dice: Dice, id: string): DrawnLoop {
  const platform = dice.oneOf(['8.3.0', '8.9.0']);
  const [isSequential, isSorted] = [dice.chance(0.6), dice.chance(0.35)];
  const count = dice.integer(2, 5);
  const rows = shuffled(dice, [1, 2, 3, 4, 5].slice(0, count)).map((rank, index) =>
    rowOf(dice, index, 10 * rank),
  );
  const finished = dice.integer(0, count - 1);
  const failed = isSequential ? 1 : dice.integer(1, count - finished);
  // In Zeebe 8.3, a sequential loop evaluates its sorted list again for each item. Changing the sort order would break such a
  // loop even without a correction, so it is not tried.
  const isReranked = isSorted && !(isSequential && platform === '8.3.0') && dice.chance(0.5);
  const ranks = shuffled(dice, rows).map(({ rank }) => rank);
  const rerankedRows = isReranked
    ? rows.map((row, index) => ({ ...row, rank: ranks[index] ?? 0 }))
    : undefined;
  const failedRow = (isSorted ? rows.toSorted((one, other) => one.rank - other.rank) : rows)[finished];
  const setsVariables = dice.chance(0.3);
  const mayEditItem = failed === 1 && !isReranked && !setsVariables;
  return {
    ...modelOf(dice, id, platform, isSequential, isSorted),
    rows,
    finished,
    failed,
    rerankedRows,
    ...drawChange(dice, rerankedRows ?? rows, failedRow?.id, mayEditItem),
    setsVariables,
    refreshesCopies: dice.chance(setsVariables ? 0.8 : 0.5),
    isSentTwice: dice.chance(0.3),
  };
}

function modelOf(
  dice: Dice,
  id: string,
  platform: string,
  isSequential: boolean,
  isSorted: boolean,
): Pick<DrawnLoop, 'model' | 'isLoopCalled'> {
  const collection = isSorted ? 'sort(items, function(a, b) a.rank < b.rank)' : 'items';
  const loop = `loop.inputCollection='=${collection}' loop.inputElement=item loop.sequential=${isSequential}`;
  const pay = `serviceTask type=${id} ${dice.oneOf(['', "in.to='=item.iban'"])}`;
  const only = (name: string, element: string) =>
    `${name}_start: startEvent\n${name}: ${element}\n${name}_flow: ${name}_start -> ${name}`;
  const call = (attributes: string, inner: string) => [
    `callActivity calls=${id}_called propagateAllChildVariables=false ${attributes}`,
    `process ${id}_called platform=${platform}\n${only('pay', inner)}`,
  ];
  const [first = '', called = ''] = dice.oneOf([
    [`${pay} ${loop}`],
    [`subProcess ${loop} {\n${only('pay', pay)}\n}`],
    call(loop, pay),
    call('', `${pay} ${loop}`),
  ]);
  const model = `process ${id} platform=${platform}\n${only('all', first)}\nlast: serviceTask type=${id}\nto_last: all -> last\n${called}`;
  return { model, isLoopCalled: called.includes(loop) };
}

function drawChange(
  dice: Dice,
  rows: readonly Row[],
  failedId: string | undefined,
  mayEditItem: boolean,
): Pick<DrawnLoop, 'corrected' | 'wordings'> {
  const at = dice.integer(0, rows.length - 1);
  const path = `items[${at + 1}]`;
  const added = rowOf(dice, rows.length, 5 + 10 * dice.integer(0, rows.length));
  const kind = dice.oneOf([
    'fixed',
    'edited',
    'reranked',
    'replaced',
    'reordered',
    'shortened',
    'extended',
  ] as const);
  const fixes = kind === 'fixed' || dice.chance(0.5);
  const fixedAt = rows.findIndex(({ id }) => id === failedId);
  const isFixed = fixes && (at !== fixedAt || !['edited', 'replaced', 'shortened'].includes(kind));
  const fixed = rows.map((row, index) => (isFixed && index === fixedAt ? { ...row, iban: 'right' } : row));
  const fix = isFixed ? [{ path: `items[${fixedAt + 1}].iban`, value: 'right' }] : [];
  const edited = (field: string, value: string | number) => ({
    corrected: fixed.map((row, index) => (index === at ? { ...row, [field]: value } : row)),
    byPath: [[...fix, { path: `${path}.${field}`, value }]],
  });
  const changes: Record<
    typeof kind,
    () => { corrected: readonly Row[]; byPath: readonly (readonly Item[])[] }
  > = {
    fixed: () => ({
      corrected: fixed,
      byPath: [fix, ...(mayEditItem ? [[{ path: 'item.iban', value: 'right' }]] : [])],
    }),
    edited: () => edited('iban', 'other'),
    reranked: () => edited('rank', added.rank),
    replaced: () => ({ corrected: fixed.with(at, added), byPath: [[...fix, { path, value: added }]] }),
    reordered() {
      const corrected = shuffled(dice, fixed);
      return {
        corrected,
        byPath: [corrected.map((value, index) => ({ path: `items[${index + 1}]`, value }))],
      };
    },
    // The removal names the expected value. Otherwise, sending the request twice would also remove the next item of the list.
    shortened: () => ({
      corrected: fixed.toSpliced(at, 1),
      byPath: [[...fix, { path, unset: true, expected: rows[at] ?? null }]],
    }),
    extended: () => ({ corrected: fixed.toSpliced(dice.integer(0, rows.length), 0, added), byPath: [] }),
  };
  const { corrected, byPath } = changes[kind]();
  const whole = [{ variables: { items: corrected } }, { edits: [{ path: 'items', value: corrected }] }];
  return { corrected, wordings: [...whole, ...byPath.map((edits) => ({ edits }))] };
}

/** Generates one item of the list over which the multi-instance loop runs. Some items get equal amounts, as in real lists. */
function rowOf(dice: Dice, index: number, rank: number): Row {
  return {
    id: 'ABCDEF'.charAt(index),
    iban: `DE0${index}`,
    amount: dice.oneOf([100, 100, 250, 70 + index]),
    rank,
  };
}

function shuffled<T>(dice: Dice, items: readonly T[]): readonly T[] {
  return items
    .map((item) => ({ item, order: dice.random() }))
    .sort((one, other) => one.order - other.order)
    .map(({ item }) => item);
}
