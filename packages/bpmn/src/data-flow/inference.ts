/** Infers the shape of a FEEL expression, and reports the variables and fields that the expression reads. */
import { readFormExpression } from '@grevy/feel/forms';
import { isNumber, isTemporal } from '@grevy/feel';
import {
  readExpression,
  readUnaryTests,
  type ArithmeticNode,
  type CallNode,
  type ChainNode,
  type IteratorNode,
  type LiteralNode,
  type MethodCallNode,
  type Node,
} from '@grevy/feel/syntax';
import type { Budget } from './budget.js';
import { chainOf, lookUp, withFieldsOf, withNames, type Operand, type Read, type Scope } from './scope.js';
import {
  BOOLEAN,
  isUnknown,
  itemOf,
  kindOf,
  listOf,
  NULL,
  NUMBER,
  objectOf,
  orElse,
  scalar,
  STRING,
  stringLiteral,
  UNKNOWN,
  type Field,
  type Shape,
} from './shape.js';

const TEMPORAL = scalar('temporal');

/** The built-in functions whose result has one type, whatever the arguments are. */
const RESULTS: ReadonlyMap<string, Shape> = new Map(
  (
    [
      [STRING, 'string,substring,substring before,substring after,upper case,lower case,trim,replace'],
      [STRING, 'string join,uuid,to base64,to json,day of week,month of year'],
      [NUMBER, 'number,count,sum,product,mean,median,stddev,decimal,floor,ceiling,modulo,sqrt'],
      [NUMBER, 'round up,round down,round half up,round half down,string length,random number'],
      [
        BOOLEAN,
        'not,is defined,is empty,is blank,contains,starts with,ends with,matches,list contains,all,any',
      ],
      [TEMPORAL, 'now,today,date,time,date and time,duration,years and months duration'],
      [listOf(STRING), 'split,extract'],
      [orElse(STRING, 'null'), 'started by,completed by'],
    ] as const
  ).flatMap(([shape, names]) => names.split(',').map((name) => [name, shape] as const)),
);

export class Inference {
  /** @param source a decision lists all its results, whereas a worker may replace the literal of a mapping */
  constructor(
    private readonly budget: Budget,
    private readonly onRead?: (read: Read) => void,
    private readonly source: 'process' | 'decision' | 'form' = 'process',
  ) {}

  /** @param text without a leading `=` */
  expression(text: string, scope: Scope): Operand {
    const read = this.source === 'form' ? readFormExpression : readExpression;
    const tree = this.budget.spend(text.length / 4) ? read(text) : undefined;
    return tree?.ok === true ? this.#operand(tree.node, scope) : { shape: UNKNOWN, name: undefined };
  }

  unaryTests(text: string, input: Operand, scope: Scope): void {
    const tree = this.budget.spend(text.length / 4) ? readUnaryTests(text) : undefined;
    if (tree?.ok !== true || tree.node.kind === 'any') return;
    for (const test of tree.node.tests) this.#test(input, test, scope);
  }

  /** A path that is not FEEL, such as the key of a form field. */
  path([name = '', ...names]: readonly string[], scope: Scope): Shape {
    const steps = names.map((step) => ({ kind: 'path', name: step }) as const);
    return this.#infer({ kind: 'chain', base: { kind: 'variable', name }, steps }, scope);
  }

  #operand(node: Node, scope: Scope): Operand {
    const last = node.kind === 'chain' ? node.steps.at(-1) : node;
    const name = last?.kind === 'variable' || last?.kind === 'path' ? last.name : undefined;
    return { shape: this.#infer(node, scope), name, isVariable: node.kind === 'variable' };
  }

  #infer(node: Node, scope: Scope): Shape {
    return this.budget.nested(() => this.#shapeOf(node, scope));
  }

  #shapeOf(node: Node, scope: Scope): Shape {
    const infer = (child: Node): Shape => this.#infer(child, scope);
    const after = (children: readonly Node[], result: Shape): Shape => {
      children.forEach(infer);
      return result;
    };
    switch (node.kind) {
      case 'literal':
        return this.#literal(node);
      case 'input':
        return UNKNOWN;
      case 'variable':
        return this.#variable(node.name, scope);
      case 'chain':
        return this.#chain(node, scope);
      case 'list':
        return listOf(this.budget.union(node.items.map(infer)));
      case 'context': {
        const fields = new Map<string, Field>();
        for (const { key, value } of node.entries)
          fields.set(key, { shape: this.#infer(value, { parent: scope, fields }) });
        return objectOf(
          fields,
          this.source === 'decision' ? 'decision' : fields.size === 0 ? 'partial' : 'whole',
        );
      }
      case 'arithmetic':
        return this.#arithmetic(node, scope);
      case 'negation':
        return infer(node.operand);
      case 'and':
      case 'or':
        return after(node.operands, BOOLEAN);
      case 'comparison': {
        const [left, right] = [this.#operand(node.left, scope), this.#operand(node.right, scope)];
        this.#compare(left, node.right, scope);
        this.#compare(right, node.left, scope);
        return BOOLEAN;
      }
      case 'between':
      case 'in': {
        const operand = this.#operand(node.value, scope);
        for (const test of node.kind === 'in' ? node.tests : [node.low, node.high])
          this.#test(operand, test, scope);
        return BOOLEAN;
      }
      case 'instance of':
        return after([node.value], BOOLEAN);
      case 'input comparison':
      case 'test':
      case 'range':
        return after(partsOfTest(node) ?? [], UNKNOWN);
      case 'if':
        return after([node.condition], this.budget.union([node.consequence, node.alternative].map(infer)));
      case 'for':
        return listOf(this.#infer(node.result, this.#iterate(node.iterators, scope)));
      case 'some':
      case 'every':
        this.#infer(node.condition, this.#iterate(node.iterators, scope));
        return BOOLEAN;
      case 'function':
        if (node.body !== 'external') this.#infer(node.body, withNames(scope, node.parameters, UNKNOWN));
        return UNKNOWN;
      case 'method call':
        return after([node.target, ...argumentsOf(node)], UNKNOWN);
      case 'call':
        return after(argumentsOf(node), RESULTS.get(node.name) ?? UNKNOWN);
    }
  }

  #literal({ value }: LiteralNode): Shape {
    if (typeof value === 'string')
      return this.source === 'decision' ? stringLiteral(value) : orElse(stringLiteral(value), 'string');
    if (value === null) return NULL;
    if (typeof value === 'boolean') return BOOLEAN;
    return isNumber(value) ? NUMBER : isTemporal(value) ? TEMPORAL : UNKNOWN;
  }

  #variable(name: string, scope: Scope): Shape {
    let found: Field | undefined;
    let isOpen = false;
    for (const each of chainOf(scope)) {
      this.budget.spend(1 / 8);
      found = each.fields.get(name);
      if (found !== undefined) break;
      isOpen ||= each.isOpen === true;
    }
    this.onRead?.({ kind: 'variable', name, scope, found, mayBeField: isOpen });
    return isOpen ? UNKNOWN : valueOf(found);
  }

  #chain({ base, steps }: ChainNode, scope: Scope): Shape {
    let owner = this.#operand(base, scope);
    for (const step of steps) {
      if (step.kind === 'path') {
        owner = { shape: this.#field(owner, step.name), name: step.name };
        continue;
      }
      const item = itemOf(owner.shape);
      const filter = kindOf(
        this.#infer(
          step.filter,
          withNames(
            withFieldsOf(scope, item),
            ['item'],
            item.object?.fields.has('item') === true ? UNKNOWN : item,
          ),
        ),
      );
      const shape =
        filter === 'number' ? orElse(item, 'null') : filter === 'boolean' ? listOf(item) : UNKNOWN;
      owner = { ...owner, shape };
    }
    return owner.shape;
  }

  #field(owner: Operand, name: string): Shape {
    const { shape } = owner;
    if (kindOf(shape) === 'list') return listOf(this.#field({ ...owner, shape: itemOf(shape) }, name));
    const field = shape.object?.fields.get(name);
    if (field === undefined) this.onRead?.({ kind: 'missing-field', name, owner });
    if (kindOf(shape) !== 'object') return orElse(valueOf(field), 'unknown');
    return shape.scalars.has('null') ? orElse(valueOf(field), 'null') : valueOf(field);
  }

  #arithmetic({ first, rest }: ArithmeticNode, scope: Scope): Shape {
    const operands = [first, ...rest.map(({ operand }) => operand)].map((node) => this.#operand(node, scope));
    const kinds = operands.map(({ shape }) => kindOf(shape));
    // The quotient of two durations is a number.
    if (operands.some(({ shape }) => shape.scalars.has('temporal')))
      return rest.some(({ operator }) => operator === '/') ? orElse(TEMPORAL, 'unknown') : TEMPORAL;
    if (rest.every(({ operator }) => operator === '+'))
      return kinds.includes('string') ? STRING : kinds.includes('number') ? NUMBER : UNKNOWN;
    // A variable is JSON, so it is no duration. The result of an unknown function may be one.
    return operands.every(({ name }, index) => name !== undefined || kinds[index] === 'number')
      ? NUMBER
      : UNKNOWN;
  }

  #iterate(iterators: readonly IteratorNode[], parent: Scope): Scope {
    const fields = new Map<string, Field>([['partial', { shape: UNKNOWN }]]);
    const scope = { parent, fields };
    for (const { name, source } of iterators) {
      if (source.kind === 'count') for (const bound of [source.from, source.to]) this.#infer(bound, scope);
      fields.set(name, { shape: source.kind === 'count' ? NUMBER : itemOf(this.#infer(source.list, scope)) });
    }
    return scope;
  }

  #test(input: Operand, test: Node, scope: Scope): void {
    const parts = partsOfTest(test);
    if (parts !== undefined) return parts.forEach((part) => this.#test(input, part, scope));
    this.#infer(test, scope);
    this.#compare(input, test, scope);
  }

  #compare(operand: Operand, other: Node, scope: Scope): void {
    if (other.kind === 'literal' || (other.kind === 'variable' && lookUp(scope, other.name) === undefined))
      this.onRead?.({ kind: 'comparison', operand, other });
  }
}

/** FEEL reads an absent value as null. */
function valueOf(field: Field | undefined): Shape {
  const shape = field?.shape ?? UNKNOWN;
  if (isUnknown(shape)) return orElse(shape, 'unknown');
  return field?.isOptional === true ? orElse(shape, 'null') : shape;
}

/** The values that a unary test compares its input with; undefined if the node is such a value itself. */
function partsOfTest(node: Node): readonly Node[] | undefined {
  if (node.kind === 'test') return [node.expression];
  if (node.kind === 'input comparison') return [node.right];
  if (node.kind === 'range') return [node.start.value, node.end.value];
  return node.kind === 'list' ? node.items : undefined;
}

function argumentsOf({ arguments: given }: CallNode | MethodCallNode): readonly Node[] {
  return given.kind === 'positional' ? given.values : given.values.map(({ value }) => value);
}
