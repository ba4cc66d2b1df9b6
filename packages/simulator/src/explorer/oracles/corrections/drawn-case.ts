/**
 * Generates a process whose steps read nested variables through mappings, loops and calls. The usual models are unsuitable for
 * checking corrections, because they keep overwriting their few flat variables.
 */
import type { Dice } from '../../dice.js';

export const CASE_VARIABLES = {
  customer: { name: 'Ann', iban: 'DE02', address: { city: 'Ulm', zip: '89073' } },
  items: [
    { phone: '030', price: 10 },
    { phone: '040', price: 20 },
  ],
  note: 'urgent',
} as const;

export const JOB_TYPE = 'step';

/** Matches the names of the generated variables that hold a script's result, or that are mapped from such a result. */
export const RESULT_NAME = /^result/;

type Type = 'string' | 'number' | 'customer' | 'address' | 'item' | 'items';

/** A FEEL path that a scope can read. */
interface Readable {
  readonly path: string;
  readonly type: Type;
}

const FIELDS: Readonly<Partial<Record<Type, Readonly<Record<string, Type>>>>> = {
  customer: { name: 'string', iban: 'string', address: 'address' },
  address: { city: 'string', zip: 'string' },
  item: { phone: 'string', price: 'number' },
};

const MAX_DEPTH = 2;

export interface DrawnCase {
  /**
   * The generated processes, written in the simulator's model language. The first process has the ID that was passed to
   * `drawCase`.
   */
  readonly model: string;
}

export function drawCase(dice: Dice, id: string): DrawnCase {
  const processes: string[] = [];
  const activityIds = new Set<string>();
  const platform = dice.oneOf(['8.3.0', '8.9.0']);
  let count = 0;

  function addProcess(processId: string, visible: readonly Readable[], around: readonly string[]): void {
    const at = processes.push('') - 1;
    processes[at] = `process ${processId} platform=${platform}\n${flowOf(visible, [...around, processId])}`;
  }

  /**
   * Generates the text of a random flow: a sequence of activities, some of them in two parallel branches.
   * @param outer the variables that are visible from enclosing scopes
   */
  function flowOf(outer: readonly Readable[], around: readonly string[]): string {
    let visible = outer;
    const next = () => `${id}_${(count += 1)}`;
    let last = next();
    const lines = [`${last}: startEvent`];
    const connect = (from: string, to: string) => lines.push(`${next()}: ${from} -> ${to}`);
    const add = (from: string, line: (elementId: string) => string): string => {
      const elementId = next();
      lines.push(`${elementId}: ${line(elementId)}`);
      connect(from, elementId);
      return elementId;
    };
    const activity = (elementId: string) => activityOf(elementId, visible, around);
    for (let left = dice.integer(1, around.length === 1 ? 3 : 2); left > 0; left--) {
      if (around.length === 1 && dice.chance(0.2)) {
        const [name, { source, type }] = [`result${count}`, expressionOf(visible)];
        last = add(last, () => `scriptTask script='=${source}' result=${name}`);
        visible = [...visible, ...withFields({ path: name, type })];
      }
      if (dice.chance(0.7)) {
        last = add(last, activity);
        continue;
      }
      const fork = add(last, () => 'parallelGateway');
      const other = add(fork, activity);
      last = add(add(fork, activity), () => 'parallelGateway');
      connect(other, last);
    }
    return lines.join('\n');
  }

  function activityOf(elementId: string, outer: readonly Readable[], outside: readonly string[]): string {
    const around = [...outside, elementId];
    activityIds.add(elementId);
    const own: Readable[] = [];
    const attributes: string[] = [];
    const list = dice.chance(0.3) ? dice.anyOf(outer.filter(({ type }) => type === 'items')) : undefined;
    if (list !== undefined) {
      const name = nameFor(list.path, 'item');
      const collection = dice.chance(0.8) ? list.path : `${list.path}[price > 0]`;
      attributes.push(
        `loop.inputCollection='=${collection}' loop.inputElement=${name} loop.sequential=${dice.chance(0.5)}`,
      );
      own.push(...withFields({ path: name, type: 'item' }));
    }
    for (let left = dice.integer(0, 3); left > 0; left--) {
      const { source, type } = expressionOf([...outer, ...own, ...own]);
      const isSameName = /^\w+$/.test(source) && !own.some(({ path }) => path === source) && dice.chance(0.5);
      const path = isSameName ? source : nameFor(source, 'copy') + dice.oneOf(['', '', '.part']);
      attributes.push(`in.${path}='=${source}'`);
      own.push(...withFields({ path, type }));
    }
    const depth = outside.filter((each) => activityIds.has(each)).length;
    const kind = depth === MAX_DEPTH ? 'task' : dice.oneOf(['task', 'task', 'subProcess', 'call']);
    if (kind === 'task') return `serviceTask type=${JOB_TYPE} ${attributes.join(' ')}`;
    if (kind === 'subProcess')
      return `subProcess ${attributes.join(' ')} {\n${flowOf([...outer, ...own], around)}\n}`;
    const passesAll = dice.chance(0.6) || !attributes.some((each) => each.startsWith('in.'));
    addProcess(`${elementId}_called`, passesAll ? [...outer, ...own] : own, around);
    // Only top-level call activities are generated with `propagateAllChildVariables`. The test's checks can then tell which
    // variables are returned without following nested calls.
    const returns = depth === 0 && dice.chance(0.4);
    return `callActivity calls=${elementId}_called propagateAllParentVariables=${passesAll} propagateAllChildVariables=${returns} ${attributes.join(' ')}`;
  }

  function nameFor(source: string, prefix: string): string {
    return `${source.includes('result') ? 'result' : prefix}${(count += 1)}`;
  }

  function expressionOf(visible: readonly Readable[]): { readonly source: string; readonly type: Type } {
    const { path, type } = dice.oneOf(visible);
    if (dice.chance(0.6)) return { source: path, type };
    const other = dice.anyOf(visible.filter((each) => each.type === type))?.path ?? path;
    if (type === 'string') return { source: `upper case(${path}) + ${other}`, type };
    if (type === 'number') return { source: `${path} * 2 + ${other}`, type };
    if (type === 'items')
      return { source: dice.oneOf([`sum(${path}.price)`, `${path}[2].price`]), type: 'number' };
    return { source: type === 'address' ? `{city: ${path}.city, zip: ${other}.zip}` : path, type };
  }

  const variables = [
    { path: 'customer', type: 'customer' },
    { path: 'items', type: 'items' },
    { path: 'note', type: 'string' },
  ] as const;
  addProcess(id, variables.flatMap(withFields), []);
  return { model: processes.join('\n') };
}

function withFields(readable: Readable): readonly Readable[] {
  const fields = Object.entries(FIELDS[readable.type] ?? {});
  return [
    readable,
    ...fields.flatMap(([name, type]) => withFields({ path: `${readable.path}.${name}`, type })),
  ];
}
