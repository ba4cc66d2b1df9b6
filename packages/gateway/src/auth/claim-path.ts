/** Finds a claim by its name or by a JSONPath (RFC 9535) of names, indexes and wildcards (spec 32 §2). */

const WILDCARD = Symbol('wildcard');
type Step = string | typeof WILDCARD;

/** Matches one step of a JSONPath: `.*`, `[*]`, `.name`, `['name']`, `["name"]` or `[0]`. */
const STEP = /(\.\*|\[\*\])|\.([^.[\]()]+)|\[\s*'([^']*)'\s*\]|\[\s*"([^"]*)"\s*\]|\[(\d+)\]/gy;

/** Whether the text is a name, or a JSONPath that is supported. Filters, slices and `..` are not. */
export function isClaimPath(path: string): boolean {
  return !isJsonPath(path) || stepsOf(path) !== undefined;
}

/** Returns the value of a claim, or its items if it is a list. A dotted name selects a nested claim. */
export function valuesInClaim(claims: object, path: string): readonly unknown[] {
  return nodesAt(claims, path).flat();
}

/** Whether a claim is present. An empty list counts as present, and null as missing (OpenID Connect Core 1.0, §5.3.2). */
export function hasClaim(claims: object, path: string): boolean {
  const list = path.replace(/\[\*\]$/, '');
  return [path, list].some((each) => nodesAt(claims, each).some((node) => node !== null));
}

function nodesAt(claims: object, path: string): readonly unknown[] {
  // A claim may have dots in its name, as URLs have.
  const steps = Object.hasOwn(claims, path) ? [path] : isJsonPath(path) ? stepsOf(path) : path.split('.');
  if (steps === undefined) return [];
  let found: readonly unknown[] = [claims];
  for (const step of steps) found = found.flatMap((value) => childrenOf(value, step));
  return found;
}

/** The name of the claim itself, without the objects that hold it. */
export function lastNameOf(path: string): string {
  const steps = isJsonPath(path) ? stepsOf(path) : path.split('.');
  return steps?.findLast((step) => typeof step === 'string') ?? '';
}

function isJsonPath(path: string): boolean {
  return path.startsWith('$');
}

function stepsOf(jsonPath: string): readonly Step[] | undefined {
  const text = jsonPath.slice(1);
  const matches = [...text.matchAll(STEP)];
  if (text === '' || matches.map(([matched]) => matched).join('') !== text) return undefined;
  return matches.map(([, wildcard, name, singleQuoted, doubleQuoted, index = '']) =>
    wildcard === undefined ? (name ?? singleQuoted ?? doubleQuoted ?? index) : WILDCARD,
  );
}

function childrenOf(value: unknown, step: Step): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  if (step === WILDCARD) return Object.values(value);
  return Object.hasOwn(value, step) ? [Reflect.get(value, step)] : [];
}
