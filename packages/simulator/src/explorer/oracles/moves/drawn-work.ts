/**
 * Draws processes in which every job has a type of its own and runs once, and the edits that people make to them between two
 * versions. The tree says in which order the steps run, so the oracle needs no analysis of the model.
 */
import type { Dice } from '../../dice.js';

export interface Step {
  readonly kind: 'step';
  readonly id: string;
  /** The job types of the listeners, which all belong to the event `listenerEvent`. */
  listeners: readonly string[];
  readonly listenerEvent: 'start' | 'end';
  /** The ID of a non-interrupting timer, which leads to the job `feeOf(step)`. */
  reminderId: string | undefined;
}

/** The rows of a `fork` have no join, so it is the last block of a scope. A sub-process and a called process have one row. */
interface Container {
  readonly kind: 'parallel' | 'fork' | 'subProcess' | 'call';
  readonly id: string;
  readonly rows: Block[][];
}

export type Block = Step | Container;

export const REMINDER_MS = 60_000;

export const feeOf = ({ id }: Step) => `${id}_fee`;
export const joinOf = ({ id }: Block) => `${id}_join`;

/** Returns the job types that a step runs whenever it is passed. */
export const workOf = ({ id, listeners }: Step) => [id, ...listeners];

export function blocksIn(row: readonly Block[]): readonly Block[] {
  return row.flatMap((block) => [block, ...(block.kind === 'step' ? [] : block.rows.flatMap(blocksIn))]);
}

export function stepsIn(row: readonly Block[]): readonly Step[] {
  return blocksIn(row).filter((block) => block.kind === 'step');
}

/** Returns the rows of the process itself, without those of called processes. */
export function ownRowsIn(row: Block[]): readonly Block[][] {
  return [
    row,
    ...row.flatMap((block) =>
      block.kind === 'step' || block.kind === 'call' ? [] : block.rows.flatMap(ownRowsIn),
    ),
  ];
}

/** Whether the first block has ended before the second one begins. */
export function precedes(body: Block[], first: Block, second: Block): boolean {
  const indexIn = (row: readonly Block[], block: Block) =>
    row.findIndex((each) => blocksIn([each]).includes(block));
  return ownRowsIn(body).some(
    (row) => indexIn(row, first) >= 0 && indexIn(row, first) < indexIn(row, second),
  );
}

export class WorkDrawing {
  #count = 0;

  /** @param id the ID of the process, which also begins every other ID */
  constructor(
    private readonly dice: Dice,
    private readonly id: string,
  ) {}

  scope(depth: number): Block[] {
    const row = this.#row(depth);
    return depth > 0 && this.dice.chance(0.25) ? [...row, this.#branches('fork', depth)] : row;
  }

  /** Returns a copy with one edit, which concerns the step `near` if the edit is one of listeners or of a reminder. */
  edited(source: Block[], near: string): Block[] {
    const { dice } = this;
    const body = structuredClone(source);
    const step = stepsIn(body).find(({ id }) => id === near) ?? dice.oneOf(stepsIn(body));
    const takeOut = (kind: Block['kind']) => {
      const row = dice.anyOf(
        ownRowsIn(body).filter((each) => each.length > 1 && each.some((block) => block.kind === kind)),
      );
      return row?.splice(row.indexOf(dice.oneOf(row.filter((block) => block.kind === kind))), 1) ?? [];
    };
    const insert = (blocks: readonly Block[]) => {
      const row = dice.oneOf(ownRowsIn(body));
      row.splice(dice.integer(0, row.length - Number(row.at(-1)?.kind === 'fork')), 0, ...blocks);
    };
    const listenerIndex = () => dice.integer(0, step.listeners.length);
    dice.oneOf<() => unknown>([
      () => stepsIn(body).forEach((each) => (each.reminderId &&= this.#id())),
      () => (step.listeners = step.listeners.toSpliced(listenerIndex(), 0, this.#id())),
      () => (step.listeners = step.listeners.toSpliced(listenerIndex(), 1)),
      () => (step.listeners = step.listeners.toReversed()),
      () => insert(takeOut('step')),
      () => insert(takeOut('step').map((taken) => ({ kind: 'call', id: this.#id(), rows: [[taken]] }))),
      () => insert(takeOut('call').flatMap((taken) => stepsIn([taken]))),
    ])();
    return body;
  }

  #id(): string {
    return `${this.id}_${this.#count++}`;
  }

  #row(depth: number): Block[] {
    return this.dice.times(depth > 1 ? 2 : 1, depth > 1 ? 3 : 2, (): Block => {
      if (depth === 0 || this.dice.chance(0.5)) return this.#step();
      const kind = this.dice.oneOf(['parallel', 'parallel', 'subProcess', 'call'] as const);
      if (kind === 'parallel') return this.#branches(kind, depth);
      return { kind, id: this.#id(), rows: [kind === 'call' ? this.#row(0) : this.scope(depth - 1)] };
    });
  }

  #branches(kind: 'parallel' | 'fork', depth: number): Block {
    return { kind, id: this.#id(), rows: this.dice.times(2, 2, () => this.#row(depth - 1)) };
  }

  #step(): Step {
    const { dice } = this;
    return {
      kind: 'step',
      id: this.#id(),
      listeners: dice.chance(0.3) ? dice.times(2, 3, () => this.#id()) : [],
      listenerEvent: dice.oneOf(['start', 'end'] as const),
      reminderId: dice.chance(0.3) ? this.#id() : undefined,
    };
  }
}

/** Returns the text of the process, followed by that of the processes that it calls. */
export function modelOf(id: string, body: readonly Block[]): string {
  const called = blocksIn(body).flatMap((block) =>
    block.kind === 'call' ? modelOf(`${block.id}_process`, block.rows.flat()) : [],
  );
  return [`process ${id}`, ...scopeLines(id, body), ...called].join('\n');
}

function scopeLines(id: string, row: readonly Block[]): readonly string[] {
  return [`${id}_start: startEvent`, ...rowLines(`${id}_start`, row)];
}

/** @param last returns the lines that follow the row, given its last element */
function rowLines(
  from: string,
  [block, ...rest]: readonly Block[],
  last?: (from: string) => string,
): readonly string[] {
  if (block === undefined) return last === undefined ? [] : [last(from)];
  const exit = block.kind === 'parallel' ? joinOf(block) : block.id;
  return [...blockLines(block), `to_${block.id}: ${from} -> ${block.id}`, ...rowLines(exit, rest, last)];
}

function blockLines(block: Block): readonly string[] {
  const { id } = block;
  switch (block.kind) {
    case 'step': {
      const { listeners, listenerEvent, reminderId } = block;
      const list = listeners.map((type) => `${listenerEvent}:${type}`).join();
      const task = `${id}: serviceTask type=${id} ${list && `listeners=${list}`}`;
      if (reminderId === undefined) return [task];
      return [
        task,
        `${reminderId}: boundaryEvent attachedTo=${id} timeDuration=PT${REMINDER_MS / 1000}S cancelActivity=false`,
        `${feeOf(block)}: serviceTask type=${feeOf(block)}`,
        `to_${feeOf(block)}: ${reminderId} -> ${feeOf(block)}`,
      ];
    }
    case 'parallel':
      return [
        `${id}: parallelGateway`,
        `${joinOf(block)}: parallelGateway`,
        ...block.rows.flatMap((row, index) =>
          rowLines(id, row, (from) => `${id}_end${index}: ${from} -> ${joinOf(block)}`),
        ),
      ];
    case 'fork':
      return [`${id}: parallelGateway`, ...block.rows.flatMap((row) => rowLines(id, row))];
    case 'subProcess':
      return [`${id}: subProcess {`, ...scopeLines(id, block.rows.flat()), '}'];
    case 'call':
      return [`${id}: callActivity calls=${id}_process`];
  }
}
