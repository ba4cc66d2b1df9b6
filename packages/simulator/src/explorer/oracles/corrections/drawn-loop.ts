/** Generates a random multi-instance loop that pays the rows of a list, and the changes that an operator may make to that list. */
import type { Dice } from '../../dice.js';
import type { Item } from '../searches/item.js';

interface Fields extends Item {
  /** No two rows ever have the same account, so an account shows which row a worker has got, and how current its values are. */
  readonly iban: string;
  readonly phone: string;
  readonly amount: number;
  readonly isDue: boolean;
}

export interface Row {
  /** The row's true identity. The product never sees it. */
  readonly name: string;
  readonly fields: Fields;
}

export interface DrawnLoop {
  /** The processes in the simulator's notation. The ID of the first one is also the type of all jobs. */
  readonly model: string;
  readonly rows: readonly Row[];
  /** The field by which the input collection sorts or filters the list, if it does. */
  readonly decidingField: 'amount' | 'isDue' | undefined;
  /** Whether some steps see a copy of the list, which a called process or a mapping has made. */
  readonly copiesList: boolean;
}

export interface Change {
  /** The list as the operator means it. */
  readonly rows: readonly Row[];
  readonly request: Item;
  /** Whether the rules promise that the change is accepted. */
  readonly isPromised: boolean;
}

const COLLECTIONS = [
  { collection: 'items' },
  { collection: 'items' },
  { collection: 'items', account: 'items[loopCounter].iban' },
  { collection: 'turns', account: 'items[loopCounter].iban' },
  { collection: 'turns', account: 'items[entry].iban' },
  { collection: 'for i in 1..count(items) return i', account: 'items[entry].iban' },
  { collection: 'for row in items return {iban: row.iban}' },
  { collection: 'sort(items, function(a, b) a.amount < b.amount)', decidingField: 'amount' },
  { collection: 'items[isDue]', decidingField: 'isDue' },
] as const;

export function drawLoop(dice: Dice, id: string): DrawnLoop {
  const platform = dice.oneOf(['8.3.0', '8.9.0']);
  const {
    collection,
    account = 'entry.iban',
    decidingField,
  }: { collection: string; account?: string; decidingField?: DrawnLoop['decidingField'] } = dice.oneOf(
    COLLECTIONS,
  );
  const loop = `loop.inputCollection='=${collection}' loop.inputElement=entry loop.sequential=${dice.chance(0.6)}`;
  const pay = `serviceTask type=${id} in.to='=${account}'`;
  const only = (name: string, element: string) =>
    `${name}_start: startEvent\n${name}: ${element}\n${name}_flow: ${name}_start -> ${name}`;
  const checked = `${only('check', `serviceTask type=${id}`)}\npay: ${pay}\nto_pay: check -> pay`;
  const call = (attributes: string, inner: string) => [
    `callActivity calls=${id}_called propagateAllChildVariables=false ${attributes}`,
    `process ${id}_called platform=${platform}\n${inner}`,
  ];
  const [first = '', called = ''] = dice.oneOf([
    [`${pay} ${loop}`],
    [`subProcess ${loop} {\n${checked}\n}`],
    call(loop, checked),
    call('', only('pay', `${pay} ${loop}`)),
    [`subProcess in.items='=items' {\n${only('pay', `${pay} ${loop}`)}\n}`],
  ]);
  const rows = shuffled(dice, ['A', 'B', 'C', 'D', 'E'].slice(0, dice.integer(2, 5))).map((name, index) =>
    rowOf(dice, name, index === 0 || decidingField !== 'isDue' || dice.chance(0.7)),
  );
  return {
    model: `process ${id} platform=${platform}\n${only('all', first)}\nlast: serviceTask type=${id}\nto_last: all -> last\n${called}`,
    rows,
    decidingField,
    copiesList: called !== '' || first.includes('in.items'),
  };
}

/**
 * Draws a change of the list.
 * @param version a number that no earlier change has used, which makes the new values unique
 */
export function drawChange(
  dice: Dice,
  { decidingField }: DrawnLoop,
  rows: readonly Row[],
  version: number,
): Change {
  const at = dice.integer(0, rows.length - 1);
  const renewed = ({ name }: Row) => ({ iban: `${name}-${version}`, phone: `+49 ${name}${version}` });
  const withFields = (row: Row, fields: Partial<Fields>) =>
    ({ ...row, fields: { ...row.fields, ...fields } }) as Row;
  const whole = (changed: readonly Row[], isPromised = false): Change => {
    const items = changed.map(({ fields }) => fields);
    const request = dice.oneOf<Item>([
      { variables: { items } },
      { edits: [{ path: 'items', value: items }] },
    ]);
    return { rows: changed, request, isPromised };
  };
  const byPath = (fieldsOf: (row: Row, index: number) => Partial<Fields>): Change => {
    const changes = rows.map(fieldsOf);
    const edits = changes.flatMap((fields, index) =>
      Object.entries(fields).map(([field, value = null]) => ({
        path: `items[${index + 1}].${field}`,
        value,
      })),
    );
    return {
      rows: rows.map((row, index) => withFields(row, changes[index] ?? {})),
      request: { edits },
      isPromised: changes.every((fields) => decidingField === undefined || !(decidingField in fields)),
    };
  };
  const ofOne = (fieldsOf: (row: Row) => Partial<Fields>) =>
    byPath((row, index) => (index === at ? fieldsOf(row) : {}));
  // An operator pastes a list from elsewhere, where every row may be written in another way.
  const pasted = dice.chance(0.5) ? rows.map((row) => withFields(row, renewed(row))) : rows;
  return dice.oneOf<() => Change>([
    () => ofOne((row) => ({ iban: renewed(row).iban })),
    () => ofOne((row) => ({ ...renewed(row), amount: dice.integer(1, 9) * 50 })),
    () => ofOne(({ fields }) => (decidingField === 'isDue' ? { isDue: !fields.isDue } : { amount: version })),
    () => byPath(renewed),
    () => whole(ofOne(renewed).rows, true),
    () => whole(shuffled(dice, pasted)),
    () => whole(pasted.toSpliced(at, 1)),
    () => whole(pasted.toSpliced(dice.integer(0, rows.length), 0, rowOf(dice, `N${version}`, true))),
    () => {
      const changed = shuffled(dice, pasted);
      const edits = changed.map(({ fields }, index) => ({ path: `items[${index + 1}]`, value: fields }));
      return { rows: changed, request: { edits }, isPromised: false };
    },
    () => ({
      rows: rows.toSpliced(at, 1),
      request: { edits: [{ path: `items[${at + 1}]`, unset: true }] },
      isPromised: false,
    }),
  ])();
}

/** Some rows get equal amounts, as in real lists. */
function rowOf(dice: Dice, name: string, isDue: boolean): Row {
  return { name, fields: { iban: `${name}-0`, phone: `0${name}`, amount: dice.integer(1, 4) * 100, isDue } };
}

function shuffled<T>(dice: Dice, items: readonly T[]): readonly T[] {
  return items
    .map((item) => ({ item, order: dice.random() }))
    .sort((one, other) => one.order - other.order)
    .map(({ item }) => item);
}
