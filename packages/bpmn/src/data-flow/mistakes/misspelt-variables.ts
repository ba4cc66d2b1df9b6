/**
 * Finds variables and fields that are read but never written, or written but never read, and whose names resemble other names.
 */
import type { ProcessElement } from '../../model/elements.js';
import { CAUGHT_ERROR_FIELDS } from '../built-ins.js';
import type { DataFlow, PlacedRead } from '../data-flow.js';
import type { ElementData } from '../element-data.js';
import { lookUp, namesIn, type Operand, type Scope } from '../scope.js';
import { kindOf, type Field } from '../shape.js';
import { Variable, type Write } from '../variable.js';
import type { Mistake } from './mistake.js';
import { differInStyle, similarNames } from './similar-names.js';
import { behindUnknownWriters, isMappingOfUnknownResult } from './unknown-writers.js';

/** A variable that is local to an element. */
interface Local {
  readonly name: string;
  readonly variable: Variable;
  /** The element that receives the variable as a result. Only its output mappings can see the variable. */
  readonly resultOf: ElementData | undefined;
}

/** Matches the literals `true`, `false` and `null` in any case. FEEL reads `True` as a variable. */
const MISSPELT_LITERAL = /^(?:true|false|null)$/i;

export function* misspeltVariables(flow: DataFlow): Generator<Mistake> {
  const rootOf = (data: ElementData | undefined): Scope | undefined => data && flow.scopesOf(data).root;
  const members = Map.groupBy(flow.models.elements, rootOf);
  for (const [root, reads] of Map.groupBy(flow.reads, ({ by }) => rootOf(by))) {
    const finder = new Finder(flow, members.get(root) ?? [], reads);
    for (const read of reads) {
      const message = finder.problemOf(read);
      if (message !== undefined) yield { kind: 'unknown-variable', place: read.place, message };
    }
    if (root !== undefined) yield* finder.unusedIn(root);
  }
}

/** Finds the misspelt variables in a group of processes that share their variables. */
class Finder {
  readonly #readNames = new Set<string>();
  readonly #readByDecisions = new Set<string>();
  readonly #readVariables = new Set<Field | undefined>();
  /** The variables that elements read. Reads in forms and decisions are not included. */
  readonly #readByElements = new Set<Field | undefined>();
  readonly #namesByText = new Map<Write['source'], Set<string>>();
  readonly #locals: ReadonlyMap<string, readonly Local[]>;
  #behindUnknownWriters: ReadonlySet<ProcessElement> | undefined;
  /** For each output of a called decision, the path by which it is read through the result variable. */
  readonly #decisionOutputs = new Map<string, string>();

  constructor(
    private readonly flow: DataFlow,
    private readonly members: readonly ElementData[],
    reads: readonly PlacedRead[],
  ) {
    for (const { read, text, place } of reads) {
      if (read.kind !== 'variable') continue;
      this.#readNames.add(read.name);
      this.#readVariables.add(read.found);
      if (text === undefined && place.field === undefined) this.#readByDecisions.add(read.name);
      if (text === undefined) continue;
      this.#readByElements.add(read.found);
      this.#namesByText.set(text, (this.#namesByText.get(text) ?? new Set<string>()).add(read.name));
    }
    const locals = members.flatMap((data) => {
      const { outer, loop, local, result } = flow.scopesOf(data);
      if (result === outer) return [];
      return [...new Set([outer, loop, local, result])].slice(1).flatMap((scope) =>
        [...scope.fields].map(([name, variable]) => ({
          name,
          variable,
          resultOf: scope.parent === local ? data : undefined,
        })),
      );
    });
    const written = locals.filter(({ name, variable }) => !this.#isComputedFrom(variable, name));
    this.#locals = Map.groupBy(written, ({ name }) => name);
    for (const { kind, variable, source } of members.flatMap(({ assignments }) => assignments)) {
      const result = kind === 'decision' ? flow.models.decisions.get(source.text)?.shape.object : undefined;
      if (result === undefined || !flow.models.budget.spend(result.fields.size)) continue;
      for (const name of result.fields.keys()) this.#decisionOutputs.set(name, `${variable}.${name}`);
    }
  }

  problemOf(placed: PlacedRead): string | undefined {
    const { read } = placed;
    if (read.kind === 'missing-field') return this.#missingField(read.name, read.owner, placed);
    if (read.kind !== 'variable' || read.mayBeField) return undefined;
    const { name, scope, found } = read;
    if (found !== undefined && !this.#isComputedFrom(found, name)) return undefined;
    const target = this.#misspeltTarget(name, placed);
    if (target !== undefined)
      return `The variable '${name}' is read, but an output mapping passes it on as '${target}'.`;
    const [local, other] = this.#locals.get(name) ?? [];
    if (local === undefined) {
      const meant = this.#similarVariable(name, scope, placed) ?? this.#otherMeaning(name, placed);
      return meant && `The variable '${name}' is read, but no model writes it. Did you mean '${meant}'?`;
    }
    const owner = local.resultOf;
    if (
      owner === undefined ||
      owner === placed.by ||
      other !== undefined ||
      this.#readByElements.has(local.variable)
    )
      return undefined;
    // Nothing is reported for a form's field if a client or a worker may have written the variable earlier, because the field may
    // only display that value.
    if (owner.form !== undefined && this.#isBehindUnknownWriter(owner)) return undefined;
    return `The variable '${name}' is not visible here: '${owner.element.id}' writes it, but has output mappings, and none of them passes it on.`;
  }

  /**
   * Finds variables that no model reads and that look misspelt. An unread variable alone is no mistake, because a worker may read
   * it. It is reported only if a variable with a similar name is read.
   */
  *unusedIn(root: Scope): Generator<Mistake> {
    for (const [name, variable] of root.fields) {
      if (!(variable instanceof Variable) || this.#readNames.has(name) || variable.writes.length !== 1)
        continue;
      const [write] = variable.writes;
      const meant = similarNames(name, root.fields).find(({ name: other, isTypo }) => {
        const used = root.fields.get(other);
        const isBeside = used instanceof Variable && used.writes.some(({ by }) => by === write?.by);
        return (
          isTypo &&
          !differInStyle(name, other) &&
          this.#readVariables.has(used) &&
          !isBeside &&
          !this.#isComputedFrom(variable, other)
        );
      });
      if (write === undefined || meant === undefined) continue;
      yield {
        kind: 'unused-variable',
        place: { file: write.by.file, xml: write.source?.xml ?? write.by.xml },
        message: `This element writes the variable '${name}', which no model reads. Did you mean '${meant.name}'?`,
      };
    }
  }

  /**
   * Finds a typo in the target of an output mapping. Example: this element reads `amount`, and another element maps `amount` to
   * `amuont`, which nothing reads. The function then returns `amuont`.
   */
  #misspeltTarget(name: string, { by }: PlacedRead): string | undefined {
    if (by === undefined || !this.flow.models.budget.spend(name.length)) return undefined;
    const { fields } = this.flow.scopesOf(by).root;
    return similarNames(name, fields).find(({ name: other, isTypo }) => {
      const [write] = fields.get(other)?.writes ?? [];
      const isCopy = write?.source?.xml.localName === 'output' && write.source.feel?.trim() === name;
      return (
        isTypo && isCopy && write.by !== by && !differInStyle(name, other) && !this.#readNames.has(other)
      );
    })?.name;
  }

  #similarVariable(name: string, scope: Scope, placed: PlacedRead): string | undefined {
    const visible = namesIn(scope);
    if (!this.flow.models.budget.spend(name.length * visible.length)) return undefined;
    return similarNames(name, ...visible).find(({ name: other, isTypo }) => {
      const variable = lookUp(scope, other);
      if (this.#isComputedFrom(variable, name) || renamesResult(placed, other)) return false;
      if (!this.#hasValueAt(variable, other, placed)) return false;
      if (this.#knowsAllWriters(placed)) return true;
      if (differInStyle(name, other)) return this.#isOrphan(other, placed) || !(variable instanceof Variable);
      const differsInEnding = other.startsWith(name) || name.startsWith(other);
      return isTypo || (differsInEnding && this.#isOrphan(other, placed));
    })?.name;
  }

  /** Whether a variable can have a value at a read. A variable that is written only later cannot be the intended one. */
  #hasValueAt(variable: Field | undefined, name: string, placed: PlacedRead): boolean {
    const position = placed.text && this.flow.positionOfRead(placed);
    if (position === undefined || !(variable instanceof Variable)) return true;
    const origins = this.flow.reaching.originsOf(name, position);
    return (
      origins.size === 0 ||
      variable.writes.some(
        (write) => origins.has(write) || write.by === placed.by || write.by.process !== position.process,
      )
    );
  }

  /**
   * Returns the FEEL literal or the decision output that the author probably meant by an unknown variable name. If a decision
   * reads that name, no output is suggested, because a decision's input may have the same name as its output.
   */
  #otherMeaning(name: string, placed: PlacedRead): string | undefined {
    if (MISSPELT_LITERAL.test(name)) return name.toLowerCase();
    if (this.#readByDecisions.has(name) || isMappingOfUnknownResult(placed)) return undefined;
    return this.#decisionOutputs.get(name);
  }

  #missingField(name: string, { shape, name: ownerName }: Operand, placed: PlacedRead): string | undefined {
    if (ownerName === undefined && shape.object?.fields === CAUGHT_ERROR_FIELDS)
      return `caught error() has no field '${name}'. Its fields are ${[...CAUGHT_ERROR_FIELDS.keys()].join(', ')}.`;
    if (isMappingOfUnknownResult(placed) || !this.flow.models.budget.spend(name.length)) return undefined;
    const owner = ownerName === undefined ? 'The value' : `'${ownerName}'`;
    const kind = kindOf(shape);
    if (kind === 'string' || kind === 'number' || kind === 'boolean')
      return `${owner} is a ${kind}, so it has no field '${name}'.`;
    if (shape.object === undefined) return undefined;
    const { fields, extent } = shape.object;
    const isComplete =
      kind === 'object' && (extent === 'decision' || (extent === 'whole' && this.#knowsAllWriters(placed)));
    const meant = similarNames(name, fields).find(({ isTypo }) => isTypo || isComplete);
    if (meant !== undefined)
      return `${owner} has no field '${name}' in any model. Did you mean '${meant.name}'?`;
    const [first, second] = fields.keys();
    if (!isComplete || extent !== 'decision' || second === undefined) return undefined;
    return `${owner} has no field '${name}'. The decision gives fields such as '${first}' and '${second}'.`;
  }

  /**
   * Whether a variable is written but never read, which suggests a typo elsewhere: `approved` is written, but a condition reads
   * `approve`. A list qualifies only if the suspect read expects a list, because `results` and `result` often both exist. If the
   * variable has the expected type, it qualifies even if a form reads it.
   */
  #isOrphan(name: string, placed: PlacedRead): boolean {
    const variable = placed.by && this.flow.scopesOf(placed.by).root.fields.get(name);
    if (variable === undefined || isMappingOfUnknownResult(placed)) return false;
    const kind = kindOf(variable.shape);
    const expected = placed.text?.expected;
    if (kind === expected && !this.#readByElements.has(variable)) return true;
    return !this.#readNames.has(name) && kind !== 'list' && kind !== 'unknown';
  }

  /**
   * Whether every expression that writes `variable` reads the variable `name`. If so, their similar names are intended and not a
   * typo, as in a mapping from `order_id` to `orderId`.
   */
  #isComputedFrom(variable: Field | undefined, name: string): boolean {
    const reads = ({ source }: Write): boolean =>
      this.flow.models.budget.spend(1 / 8) && this.#namesByText.get(source)?.has(name) === true;
    return variable instanceof Variable && variable.writes.every(reads);
  }

  #knowsAllWriters(placed: PlacedRead): boolean {
    if (placed.by === undefined) return false;
    return !this.#isBehindUnknownWriter(placed.by) && !isMappingOfUnknownResult(placed);
  }

  #isBehindUnknownWriter({ element }: ElementData): boolean {
    return (this.#behindUnknownWriters ??= behindUnknownWriters(this.members)).has(element);
  }
}

function renamesResult(placed: PlacedRead, target: string): boolean {
  return isMappingOfUnknownResult(placed) && placed.text?.xml.attribute('target') === target;
}
