// Random processes in which every fork has its join, and the edits that people make to them between two versions.

export type Roll = (below: number) => number;

export interface Step {
  readonly kind: 'step';
  readonly id: string;
  /** Target and source of each input mapping. */
  inputs: [string, string][];
  /** The path of an interrupting signal leads back behind the step. That of another one has its own end. */
  event?: { readonly id: string; readonly interrupts: boolean; readonly body: Block[] };
}

interface Branch {
  readonly id: string;
  readonly body: Block[];
}

interface Gateway {
  readonly kind: 'gateway';
  readonly id: string;
  type: 'parallel' | 'exclusive' | 'inclusive';
  readonly branches: Branch[];
}

/** The last job of a loop has the ID of the loop, and says whether there is another round. */
interface Container {
  readonly kind: 'subProcess' | 'doLoop' | 'whileLoop';
  readonly id: string;
  readonly body: Block[];
}

export type Block = Step | Gateway | Container;

function bodiesOf(block: Block): Block[][] {
  if (block.kind === 'step') return block.event ? [block.event.body] : [];
  return block.kind === 'gateway' ? block.branches.map(({ body }) => body) : [block.body];
}

export const blocksIn = (body: readonly Block[]): Block[] =>
  body.flatMap((block) => [block, ...bodiesOf(block).flatMap(blocksIn)]);

const rowsIn = (body: Block[]): Block[][] => [body, ...blocksIn(body).flatMap(bodiesOf)];

export class ProcessDrawing {
  #count = 0;

  /** @param hasChoices without them, all steps of a process run exactly once */
  constructor(
    private readonly roll: Roll,
    private readonly hasChoices: boolean,
  ) {}

  /** All that were drawn. Each condition reads the variable with the ID of its branch or loop. */
  get ids(): string[] {
    return Array.from({ length: this.#count }, (_, index) => `n${index}`);
  }

  row(depth: number): Block[] {
    return Array.from({ length: 1 + this.roll(depth > 0 ? 3 : 2) }, () => this.#block(depth));
  }

  edited(source: Block[]): Block[] {
    const body = structuredClone(source);
    for (let edits = 1 + this.roll(2); edits > 0; edits--) this.#pick(Object.values(this.#edits))(body);
    return body;
  }

  readonly #edits: Record<string, (body: Block[]) => void> = {
    addStep: (body) => this.#insert(body, this.#block(this.roll(2))),
    removeStep: (body) => void this.#takeOut(body, 1),
    moveStep: (body) => this.#takeOut(body, 1).taken.forEach((block) => this.#insert(body, block)),
    swapSteps: (body) => this.#replace(body, 2, (taken) => taken.reverse()),
    parallelize: (body) =>
      this.#replace(body, 2, (taken) => [
        this.#gateway(
          'parallel',
          taken.map((block) => [block]),
        ),
      ]),
    wrap: (body) =>
      this.#replace(body, 1 + this.roll(2), (taken) => [
        {
          kind: this.hasChoices && this.roll(3) === 0 ? 'doLoop' : 'subProcess',
          id: this.#id(),
          body: taken,
        },
      ]),
    addBranch: (body) => this.#someGateway(body)?.branches.unshift({ id: this.#id(), body: this.row(0) }),
    removeBranch: (body) => {
      const branches = this.#someGateway(body)?.branches ?? [];
      if (branches.length > 2) branches.splice(this.roll(branches.length), 1);
    },
    putInARow: (body) => {
      const gateway = this.#someGateway(body);
      const row = rowsIn(body).find((each) => each.includes(gateway));
      row?.splice(row.indexOf(gateway), 1, ...gateway.branches.flatMap((branch) => branch.body));
    },
    changeGateway: (body) => {
      const gateway = this.#someGateway(body);
      if (gateway !== undefined) gateway.type = this.#gatewayType();
    },
    reorderInputs: (body) => {
      for (const block of blocksIn(body)) if (block.kind === 'step') block.inputs.reverse();
    },
    nestInputs: (body) => {
      const nested = (name: string) => (name === 'iban' ? 'body.iban' : name);
      for (const block of blocksIn(body))
        if (block.kind === 'step')
          block.inputs = block.inputs.map(([name, source]) => [nested(name), source]);
    },
  };

  #id = () => `n${this.#count++}`;
  #pick = <Item>(items: readonly Item[]): Item => items[this.roll(Math.max(1, items.length))];
  #gatewayType = () =>
    this.hasChoices ? this.#pick(['parallel', 'exclusive', 'inclusive'] as const) : 'parallel';
  #someGateway = (body: Block[]) => this.#pick(blocksIn(body).filter((block) => block.kind === 'gateway'));

  #block(depth: number): Block {
    const kind = depth === 0 ? 0 : this.roll(this.hasChoices ? 9 : 7);
    if (kind < 3) return this.#step();
    if (kind < 6)
      return this.#gateway(
        this.#gatewayType(),
        Array.from({ length: 2 + this.roll(2) }, () => this.row(depth - 1)),
      );
    if (kind === 8)
      return {
        ...this.#step(),
        event: { id: this.#id(), interrupts: this.roll(2) === 0, body: this.row(depth - 1) },
      };
    const container = kind === 6 ? 'subProcess' : this.#pick(['doLoop', 'whileLoop'] as const);
    return { kind: container, id: this.#id(), body: this.row(depth - 1) };
  }

  /** One input reads the other, so their order matters. */
  #step(): Step {
    const inputs: Step['inputs'] = [
      ['iban', 'account'],
      ['account', 'customer'],
    ];
    return { kind: 'step', id: this.#id(), inputs: this.roll(4) === 0 ? inputs : [] };
  }

  #gateway(type: Gateway['type'], bodies: Block[][]): Gateway {
    return {
      kind: 'gateway',
      id: this.#id(),
      type,
      branches: bodies.map((body) => ({ id: this.#id(), body })),
    };
  }

  #insert(body: Block[], block: Block): void {
    const row = this.#pick(rowsIn(body));
    row.splice(this.roll(row.length + 1), 0, block);
  }

  #takeOut(body: Block[], count: number) {
    const row = this.#pick(rowsIn(body).filter(({ length }) => length >= count)) ?? [];
    const index = this.roll(Math.max(1, row.length - count + 1));
    return { row, index, taken: row.splice(index, count) };
  }

  #replace(body: Block[], count: number, replacement: (taken: Block[]) => Block[]): void {
    const { row, index, taken } = this.#takeOut(body, count);
    if (taken.length > 0) row.splice(index, 0, ...replacement(taken));
  }
}

export function modelOf(body: readonly Block[]): string {
  return ['process p', ...scopeLines('p', body)].join('\n');
}

function scopeLines(id: string, body: readonly Block[]): string[] {
  return [
    `${id}_start: startEvent`,
    `${id}_end: endEvent`,
    ...rowLines(`${id}_start`, body, `${id}_end`, `${id}_last`),
  ];
}

/** The last flow keeps its ID when the row is edited, so that a token at a join can be migrated. */
function rowLines(
  from: string,
  row: readonly Block[],
  to: string,
  lastFlowId: string,
  condition = '',
): string[] {
  const [block, ...rest] = row;
  if (block === undefined) return [`${lastFlowId}: ${from} -> ${to}${condition}`];
  const { entry, exit, lines } = blockLines(block);
  return [
    `to_${block.id}: ${from} -> ${entry}${condition}`,
    ...lines,
    ...rowLines(exit, rest, to, lastFlowId),
  ];
}

function blockLines(block: Block): { entry: string; exit: string; lines: string[] } {
  const { id } = block;
  const [fork, join] = [`${id}_fork`, `${id}_join`];
  const firstFlow = (row: readonly Block[], lastFlowId: string) => (row[0] ? `to_${row[0].id}` : lastFlowId);
  switch (block.kind) {
    case 'step': {
      const { event, inputs } = block;
      const task = `${id}: serviceTask type=work ${inputs.map(([name, source]) => `in.${name}="=${source}"`).join(' ')}`;
      if (event === undefined) return { entry: id, exit: id, lines: [task] };
      const lines = [
        task,
        `${event.id}: boundaryEvent attachedTo=${id} signal=${event.id} cancelActivity=${event.interrupts}`,
        ...(event.interrupts
          ? [`${join}: exclusiveGateway`, `${id}_done: ${id} -> ${join}`]
          : [`${join}: endEvent`]),
        ...rowLines(event.id, event.body, join, `${event.id}_last`),
      ];
      return { entry: id, exit: event.interrupts ? join : id, lines };
    }
    case 'gateway': {
      const { type, branches } = block;
      const last = branches.at(-1);
      const lines = [
        `${fork}: ${type}Gateway ${type === 'parallel' ? '' : `default=${firstFlow(last.body, last.id)}`}`,
        `${join}: ${type}Gateway`,
        ...branches.flatMap((each) =>
          rowLines(
            fork,
            each.body,
            join,
            each.id,
            type === 'parallel' || each === last ? '' : ` if "=${each.id}"`,
          ),
        ),
      ];
      return { entry: fork, exit: join, lines };
    }
    case 'subProcess':
      return { entry: id, exit: id, lines: [`${id}: subProcess {`, ...scopeLines(id, block.body), '}'] };
    case 'doLoop':
    case 'whileLoop': {
      const again = ` if "=${id}"`;
      const round =
        block.kind === 'doLoop'
          ? [
              ...rowLines(join, block.body, id, `${id}_last`),
              `${id}_test: ${id} -> ${fork}`,
              `${id}_back: ${fork} -> ${join}${again}`,
            ]
          : [
              `${id}_test: ${join} -> ${fork}`,
              ...rowLines(fork, block.body, id, `${id}_last`, again),
              `${id}_back: ${id} -> ${join}`,
            ];
      const lines = [
        `${join}: exclusiveGateway`,
        `${fork}: exclusiveGateway default=${id}_out`,
        `${id}: serviceTask type=work`,
        `${id}_exit: task`,
        `${id}_out: ${fork} -> ${id}_exit`,
        ...round,
      ];
      return { entry: join, exit: `${id}_exit`, lines };
    }
  }
}
