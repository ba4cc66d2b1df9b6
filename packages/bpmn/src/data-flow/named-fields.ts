/** Decides whether the models or the contract know a field, so that a field that they do not know can be taken for a typing mistake. */
import { nodesOf, readExpression } from '@grevy/feel/syntax';
import { type Contract, type JsonSchema, type Payload, referencedSchema } from './contract.js';
import type { ModelText } from './element-data.js';
import type { ModelData } from './model-data.js';

/** A variable's name, followed by the names of fields and the positions of items. */
type Path = readonly (string | number)[];

/** Whether an expression reads the variable or the field, or a mapping writes it. A field may be reached through a copy. */
export function isNamedByModels({ elements }: ModelData, path: Path): boolean {
  const [name, parent] = path.filter((step) => typeof step === 'string').reverse();
  const assignments = elements.flatMap((element) => element.assignments);
  const named = [
    ...elements.flatMap(({ texts }) => texts.flatMap(namesIn)),
    ...assignments.map(({ variable, path: fields }) => [variable, ...fields]),
  ];
  if (parent === undefined) return named.some(([variable]) => variable === name);
  const parents = new Set([parent]);
  for (const each of parents)
    for (const { source, variable, path: fields } of assignments)
      if (namesIn(source).some((names) => names.at(-1) === each)) parents.add(fields.at(-1) ?? variable);
  return named.some((names) => names.some((each, index) => parents.has(each) && names[index + 1] === name));
}

/** Returns each variable that an expression reads, with the fields that follow it. Filters in between are left out. */
function namesIn({ feel }: ModelText): readonly (readonly string[])[] {
  const tree = feel === undefined ? undefined : readExpression(feel);
  const nodes = tree?.ok === true ? nodesOf(tree.node) : [];
  const bases = new Set(nodes.flatMap((node) => (node.kind === 'chain' ? node.base : [])));
  return nodes.flatMap((node) => {
    if (node.kind === 'variable') return bases.has(node) ? [] : [[node.name]];
    if (node.kind !== 'chain' || node.base.kind !== 'variable') return [];
    return [[node.base.name, ...node.steps.flatMap((step) => (step.kind === 'path' ? step.name : []))]];
  });
}

export function isNamedByContract(
  { processes, jobs, messages, signals, userTasks }: Contract,
  path: Path,
): boolean {
  const payloads = [
    ...[processes, messages, signals, userTasks].flatMap((section) => [...section.values()]),
    ...[...jobs.values()].flatMap(({ reads, returns, throws }) => [reads, returns, ...throws.values()]),
  ];
  return payloads.some(
    (payload) =>
      path.reduce<readonly JsonSchema[]>(
        (schemas, step) => schemasAt(payload, schemas, step),
        [payload.schema],
      ).length > 0,
  );
}

/** Returns the schemas that any of these schemas, or of their alternatives, declares for a field or an item. */
function schemasAt(
  payload: Payload,
  schemas: readonly JsonSchema[],
  step: Path[number],
): readonly JsonSchema[] {
  const all = new Set(schemas);
  const found: JsonSchema[] = [];
  for (const schema of all) {
    if (typeof schema === 'boolean') continue;
    const { $ref, anyOf = [], oneOf = [], allOf = [], properties = {}, prefixItems, items } = schema;
    for (const each of [...anyOf, ...oneOf, ...allOf]) all.add(each);
    if ($ref !== undefined) all.add(referencedSchema(payload, $ref));
    const inner =
      typeof step === 'number'
        ? (prefixItems?.[step - 1] ?? items)
        : new Map(Object.entries(properties)).get(step);
    if (inner !== undefined && inner !== false) found.push(inner);
  }
  return found;
}
