/** The YAML or JSON of a contract file, with the line of each value and the problems that were found in it. */
import { similarNames } from '@grevy/bpmn/data-flow';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_CONTRACT_SCHEMAS } from '../../limits.js';

export interface ContractProblem {
  readonly file: string;
  readonly line?: number;
  readonly message: string;
}

/** The keys and indexes that lead to a value. */
export type Path = readonly string[];
export type Mapping = Readonly<Record<string, unknown>>;

export class ContractSource {
  readonly problems: ContractProblem[] = [];
  readonly warnings: ContractProblem[] = [];
  readonly #lines = new Map<string, number>();
  #root: unknown;

  private constructor(readonly file: string) {}

  /** Parses a contract file. JSON is a subset of YAML, so the YAML parser provides the line numbers for both. */
  static async parse(file: string, text: string): Promise<ContractSource> {
    const { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } = (await import('yaml')).default;
    const source = new ContractSource(file);
    const lineCounter = new LineCounter();
    const index = (node: unknown, path: Path): void => {
      const items = isSeq(node) ? node.items.map((item, at) => [at, item, item] as const) : [];
      const pairs = isMap(node) ? node.items.map(({ key, value }) => [key, key, value] as const) : [];
      for (const [key, start, value] of [...items, ...pairs]) {
        const inner = [...path, String(key)];
        const isRepeated = source.#lines.has(keyOf(inner));
        source.#lines.set(keyOf(inner), lineCounter.linePos((isNode(start) && start.range?.[0]) || 0).line);
        // YAML has no comments in the style of JavaScript. It would read such a comment as a part of the next property name, so
        // this is reported.
        if (isScalar(start) && start.type === 'PLAIN' && /(?:^|\s)\/[/*]/.test(String(start.value)))
          source.report(inner, "is read as a name. A comment in YAML begins with '#'.");
        else if (isRepeated) source.report(inner, 'is given twice.');
        else index(value, inner);
      }
    };
    try {
      // Turn off the parser's check for duplicate keys, which takes quadratic time. `index` checks for them instead.
      const options = { lineCounter, merge: true, prettyErrors: false, uniqueKeys: false };
      const lines = text.replace(/\r\n?/g, '\n');
      const document = parseDocument(/\.json$/i.test(file) ? withoutComments(lines) : lines, {
        ...options,
        logLevel: 'error',
      });
      const [error] = document.errors;
      if (error === undefined) {
        index(document.contents, []);
        source.#root = document.toJS({ maxAliasCount: MAX_CONTRACT_SCHEMAS });
      } else {
        const cause = error.code === 'MULTIPLE_DOCS' ? 'A second document begins here' : error.message;
        const { line } = lineCounter.linePos(error.pos[0]);
        source.problems.push({ file, line, message: `The contract has a syntax error: ${cause}.` });
      }
    } catch (error) {
      source.report([], `cannot be read: ${messageOf(error)}.`);
    }
    return source;
  }

  valueAt(path: Path): unknown {
    return path.reduce<unknown>(
      (value, key) =>
        typeof value === 'object' && value !== null && Object.hasOwn(value, key)
          ? Reflect.get(value, key)
          : undefined,
      this.#root,
    );
  }

  /** Returns the line of a value. For an omitted value or one behind an alias, that is the line of the nearest enclosing key. */
  lineOf(path: Path): number {
    return this.#lines.get(keyOf(path)) ?? (path.length === 0 ? 1 : this.lineOf(path.slice(0, -1)));
  }

  /** Returns the keys of a mapping, and reports any that are not allowed. An omitted or empty value has no keys. */
  keysAt(path: Path, allowed?: readonly string[]): readonly string[] {
    const value = this.valueAt(path) ?? {};
    if (!isMapping(value)) this.report(path, 'must be a mapping of names to values.');
    const keys = isMapping(value) ? Object.keys(value) : [];
    for (const key of keys)
      if (allowed?.includes(key) === false)
        this.report([...path, key], `is unknown. ${choice(key, allowed)}`);
    return keys;
  }

  /**
   * Records a problem at a path.
   * @param predicate the rest of a sentence whose subject is the path
   */
  report(path: Path, predicate: string): void {
    this.problems.push(this.#problemAt(path, predicate));
  }

  /** Like `report`, but records a warning, which leaves the contract usable. */
  warn(path: Path, predicate: string): void {
    this.warnings.push(this.#problemAt(path, predicate));
  }

  #problemAt(path: Path, predicate: string): ContractProblem {
    const subject = path.length === 0 ? 'The contract' : `'${path.join('.')}'`;
    return { file: this.file, line: this.lineOf(path), message: `${subject} ${predicate}` };
  }
}

/** Replaces the comments that editors allow in JSON with spaces. Line breaks are kept, so that line numbers stay correct. */
function withoutComments(json: string): string {
  return json.replace(/"(?:[^"\\\n]|\\.)*"?|\/\/.*|\/\*[^]*?(?:\*\/|$)/g, (token) =>
    token.startsWith('"') ? token : token.replace(/./g, ' '),
  );
}

export function isMapping(value: unknown): value is Mapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns a sentence that suggests the closest allowed name, or else lists all allowed names. */
export function choice(name: string, allowed: readonly string[]): string {
  const [meant] = similarNames(name, new Set(allowed));
  return meant === undefined ? `Expected one of: ${allowed.join(', ')}.` : `Did you mean '${meant.name}'?`;
}

export function keyOf(path: Path): string {
  return JSON.stringify(path);
}
