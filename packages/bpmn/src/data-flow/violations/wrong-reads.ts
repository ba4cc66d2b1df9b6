/** Checks each variable, field, operand and comparison in the processes, decisions and forms. */
import type { ContractFlow } from '../contract-flow.js';
import type { PlacedRead } from '../data-flow.js';
import { inputColumnsOf, textIn } from '../decision-variables.js';
import { kindOfLiteral, literalOf } from '../literals.js';
import { invisibleLocalOf } from '../mistakes/invisible-locals.js';
import type { Position } from '../reaching-writes.js';
import { namesIn, type Operand, type Read } from '../scope.js';
import { allows, kindsOf, type Fields } from '../shape.js';
import { formatKinds, formatOptions, isAlwaysNull } from './misfits.js';
import { listed, suggestion, type Violation } from './violation.js';

type Problem = Omit<Violation, 'place' | 'position'>;
type ReadOf<Kind> = Extract<Read, { kind: Kind }>;

export function* wrongReads(flow: ContractFlow): Generator<Violation> {
  const used = flow.reads.filter(({ by }) => by !== undefined);
  for (const reads of Map.groupBy(used, ({ text, place }) => text ?? place.field ?? place.xml).values()) {
    const users = new Set(reads.map(({ by }) => by));
    const found = reads.flatMap((placed, at) => {
      const position = flow.positionOfRead(placed);
      const problem = position && problemOf(placed, reads[at + 1]?.read, position, flow);
      if (problem === undefined) return [];
      const { read, place } = placed;
      const isUnproven = mayBeIntended(placed, flow);
      return { placed, violation: { ...problem, place, position, read, isUnproven } };
    });
    for (const same of Map.groupBy(found, ({ placed }) => subjectOf(placed.read)).values()) {
      // Several elements may share one form or decision, and each may supply different variables to it. A problem in a form, or a
      // comparison with an impossible option, is therefore reported only if it occurs for all of these elements.
      const isWrongForAll = new Set(same.map(({ placed }) => placed.by)).size === users.size;
      const wrong = same.filter(
        ({ violation: { kind, place } }) => isWrongForAll || (!place.field && kind !== 'impossible-option'),
      );
      const first = wrong.find(({ violation }) => !violation.isUnproven) ?? wrong[0];
      if (first !== undefined) yield first.violation;
    }
  }
}

/**
 * Whether the modeller may have intended a variable read that looks wrong. For example, a connector's template may read an input
 * that was left empty.
 */
function mayBeIntended(placed: PlacedRead, flow: ContractFlow): boolean {
  const { read } = placed;
  if (read.kind !== 'variable') return read.kind !== 'comparison' && read.isConditional === true;
  return read.isConditional === true || read.value?.presence !== 'missing' || expectsAbsence(placed, flow);
}

/**
 * Whether a read expects that its variable may be absent. For example, a connector may read its own earlier result, and a form
 * may show a variable that is written later.
 */
export function expectsAbsence({ read, by, place }: PlacedRead, { writes }: ContractFlow): boolean {
  if (read.kind !== 'variable') return false;
  const { name, value, isGuarded } = read;
  return (
    isGuarded ||
    value?.tested.includes(name) === true ||
    by?.connectorResults.includes(name) === true ||
    (place.field !== undefined && writes.has(name))
  );
}

export function subjectOf(read: Read): string {
  if ('name' in read) return `${read.kind} ${read.name}`;
  return JSON.stringify([read.kind, read.operand.name, 'other' in read && literalOf(read.other)]);
}

/**
 * Returns the problem of one read, if it has one.
 * @param next the following read, which may be a comparison, because a comparison is recorded directly after its operands
 */
function problemOf(
  placed: PlacedRead,
  next: Read | undefined,
  position: Position,
  flow: ContractFlow,
): Problem | undefined {
  const { read } = placed;
  switch (read.kind) {
    case 'variable':
      // An equality test may read a variable that some paths never write. For example, `verdict = "deny"` is simply false on a
      // path that skips the review.
      if (read.value?.presence === 'skipped' && testsEquality(next, read.name)) return undefined;
      return unquotedOption(read, next) ?? variableProblem(read, placed, position, flow);
    case 'missing-field':
      return fieldProblem(read);
    case 'unlisted-field':
      return undefined;
    case 'comparison':
      return comparisonProblem(read);
    case 'operand': {
      const { operand, of, accepted } = read;
      const message = `${nameOf(operand)} is ${formatKinds(kindsOf(operand.shape))}, but '${of}' needs ${formatKinds(accepted)} here.`;
      return { kind: 'type-mismatch', message };
    }
  }
}

function testsEquality(read: Read | undefined, name: string): boolean {
  return read?.kind === 'comparison' && read.isEquality && read.operand.name === name;
}

function unquotedOption(
  { name, value, mayBeField }: ReadOf<'variable'>,
  next: Read | undefined,
): Problem | undefined {
  const isOption = next?.kind === 'comparison' && next.operand.shape.strings.has(name);
  if (!isOption || value?.presence !== 'missing' || mayBeField) return undefined;
  return {
    kind: 'unwritten',
    message: `Nobody writes the variable '${name}'. Did you mean the string "${name}"?`,
  };
}

function variableProblem(
  read: ReadOf<'variable'>,
  placed: PlacedRead,
  position: Position,
  flow: ContractFlow,
): Problem | undefined {
  const { name, value, scope } = read;
  if (value === undefined || read.mayBeField || name === 'camunda') return undefined;
  // Skip a read of a variable that is local to another element. The check `invisibleLocals` reports it with a more specific
  // message.
  if (invisibleLocalOf(placed, flow) !== undefined) return undefined;
  const isUnset = isAlwaysNull(value.shape) && placed.text?.xml.localName === 'output' && !read.isGuarded;
  if (isUnset)
    return {
      kind: 'unwritten',
      message: `Nothing gives the variable '${name}' a value, so it is always null here.${suggestion(name, ...namesIn(scope))}`,
    };
  if (value.presence === 'missing') return missingVariable(name, namesIn(scope), placed, position, flow);
  if (value.presence !== 'skipped' || read.isGuarded || toleratesNull(name, placed, flow)) return undefined;
  const message = `The variable '${name}' is read, but one path leads here without writing it. Write it on that path, or test it for null.`;
  return { kind: 'read-before-write', message, without: name };
}

function missingVariable(
  name: string,
  visible: readonly Fields[],
  { text }: PlacedRead,
  { scope, process }: Position,
  flow: ContractFlow,
): Problem {
  const writes = flow.writes.get(name) ?? [];
  flow.models.budget.spend(writes.length);
  const related = writes.filter(
    ({ by, source }) => flow.scopesOf(by).root === scope.root && (!source || source !== text),
  );
  if (related.length === 0)
    return {
      kind: 'unwritten',
      message: `Nobody writes the variable '${name}'.${suggestion(name, ...visible)}`,
    };
  const writers = listed([...new Set(related.map(({ by }) => `'${by.element.id}'`))]);
  const isVisible = scope.nearest(name).fields.has(name);
  const owners = listed([...new Set(related.map(({ by }) => `'${by.process.id}'`))]);
  const cause = related.some(({ by }) => by.process === process)
    ? 'is read before it is written'
    : `is written only in the process ${owners}`;
  return isVisible
    ? {
        kind: 'read-before-write',
        message: `The variable '${name}' ${cause}: the value from ${writers} does not get here.`,
      }
    : {
        kind: 'unwritten',
        message: `The variable '${name}' is local to ${writers}, and no output mapping passes it on.${suggestion(name, ...visible)}`,
      };
}

/**
 * Whether it is harmless if a variable is null where it is read. For example, a form just shows nothing, a decision rule may test
 * for null, and a mapping that only copies the value is checked where the copy is used.
 */
export function toleratesNull(
  name: string,
  { by, text, place: { xml, field } }: PlacedRead,
  { exchanges }: ContractFlow,
): boolean {
  if (field !== undefined || text?.name === 'condition' || by === undefined) return true;
  if (text === undefined) {
    const table = xml?.localName === 'inputExpression' ? xml.parent?.parent : undefined;
    const column = table && inputColumnsOf(table).find(({ expression }) => expression === xml);
    // No finding is reported if a cell of a decision rule reads null, because the result of that cell may not matter given the
    // other cells of the rule.
    return column?.cells.some((cell) => /\bnull\b/.test(textIn(cell))) ?? xml?.parent?.localName === 'rule';
  }
  if ('innerInstance' in by.element && text.xml.localName !== 'input') return true;
  if (text.feel?.trim() !== name) return false;
  if (text.xml.localName !== 'input') return text.xml.localName === 'output' || text.name === 'outputElement';
  const [target = ''] = text.xml.attribute('target')?.split('.') ?? [];
  return (
    by.element.elementType === 'USER_TASK' ||
    exchanges.byElement.get(by)?.some(({ supplies }) => supplies?.fields.has(target)) === true
  );
}

function fieldProblem({ name, owner }: ReadOf<'missing-field'>): Problem | undefined {
  const { object, item } = owner.shape;
  const kinds = kindsOf(owner.shape);
  if (
    kinds.size === 0 ||
    kinds.has('unknown') ||
    kinds.has('temporal') ||
    item ||
    object?.extent === 'partial'
  )
    return undefined;
  if (object === undefined)
    return {
      kind: 'type-mismatch',
      message: `${nameOf(owner)} is ${formatKinds(kinds)}, so it has no field '${name}'.`,
    };
  const advice =
    suggestion(name, object.fields) || ` Its fields are: ${listed([...object.fields.keys()]) || 'none'}.`;
  return { kind: 'unwritten', message: `${nameOf(owner)} has no field '${name}'.${advice}` };
}

function comparisonProblem({ operand, other, isEquality }: ReadOf<'comparison'>): Problem | undefined {
  const { shape } = operand;
  const kinds = kindsOf(shape);
  const [literal, kind] = [
    literalOf(other),
    other.kind === 'literal' ? kindOfLiteral(other.value) : undefined,
  ];
  // A test for an empty field is harmless, whatever the type of the field is.
  if (kind === undefined || literal === '' || kinds.has('unknown') || kinds.size === 0) return undefined;
  if (kind === 'string' && kinds.has('temporal') && operand.name !== undefined) return undefined;
  if (!kinds.has(kind))
    return {
      kind: 'type-mismatch',
      message: `${nameOf(operand)} is ${formatKinds(kinds)}, but is compared with ${formatKinds([kind])}.`,
    };
  if (!isEquality || operand.name === undefined || allows(shape, literal)) return undefined;
  return {
    kind: 'impossible-option',
    message: `${nameOf(operand)} is compared with ${JSON.stringify(literal)}, but can only be ${formatOptions(shape)}.`,
  };
}

function nameOf({ name, isItem }: Operand): string {
  if (isItem === true) return name === undefined ? 'Each item' : `Each item of '${name}'`;
  return name === undefined ? 'The value' : `'${name}'`;
}
