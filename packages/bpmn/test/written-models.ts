// A short notation for the processes, forms, decisions and contracts that the data-flow analysis reads.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { parseXml } from '@grevy/xml';
import { readModelData } from '../src/data-flow/index.js';
import { readDeployedBpmn } from '../src/index.js';

/** A process whose elements follow its start event in a row. A line that begins with `+` is added without a flow. */
export function processWith(id: string, ...lines: string[]) {
  const ids = [`${id}Start`, ...lines.flatMap((line) => /^\w+/.exec(line) ?? [])];
  const flows = ids.slice(1).map((next, at) => `to_${next}: ${ids[at]} -> ${next}`);
  const elements = lines.map((line) => line.replace(/^\+/, ''));
  return {
    kind: 'bpmn',
    id,
    text: [`process ${id}`, `${ids[0]}: startEvent`, ...elements, ...flows].join('\n'),
  };
}

export const script = (id: string, feel: string, result = id) =>
  `${id}: scriptTask script='=${feel}' result=${result}`;

/** The form `f`. A field is an object, or its type, its key and its options, as in `radio route post mail`. */
export function formWith(...fields) {
  const components = fields.map((field) => {
    if (typeof field !== 'string') return field;
    const [type, key, ...options] = field.split(' ');
    return { type, key, ...(options[0] && { values: options.map((value) => ({ label: value, value })) }) };
  });
  return { kind: 'form', id: 'f', text: JSON.stringify({ id: 'f', components }) };
}

/** The decision `d`, with one input and one output. Each rule is a test and a result. */
export function decisionWith(input: string, ...rules: string[][]) {
  const cell = (tag, feel) => `<${tag}><text>${feel}</text></${tag}>`;
  const rows = rules.map(
    ([test, result]) => `<rule>${cell('inputEntry', test)}${cell('outputEntry', result)}</rule>`,
  );
  const text = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="all" name="All" namespace="n">
    <decision id="d" name="D"><decisionTable hitPolicy="FIRST"><input>${cell('inputExpression', input)}</input>
    <output name="result"/>${rows.join('')}</decisionTable></decision></definitions>`;
  return { kind: 'dmn', id: 'd', text };
}

/** A type is a name, options such as `a|b`, a list of one type, or an object. A key that ends in `?` is optional. */
function schemaOf(type) {
  if (type === 'any') return {};
  if (typeof type === 'string') return type.includes('|') ? { enum: type.split('|') } : { type };
  if (Array.isArray(type)) return { type: 'array', items: schemaOf(type[0]) };
  const properties = mapped(type, schemaOf).map(([key, schema]) => [key.replace('?', ''), schema]);
  const required = Object.keys(type).filter((key) => !key.endsWith('?'));
  return { type: 'object', properties: Object.fromEntries(properties), required };
}

const mapped = (entries = {}, map) => Object.entries(entries).map(([key, value]) => [key, map(value)]);

function contractOf({ processes, jobs, messages, signals, userTasks }) {
  const payloadOf = (variables = {}) => ({ line: 1, schema: schemaOf(variables) });
  const payloads = (entries) => new Map(mapped(entries, payloadOf));
  const jobOf = ({ reads, returns, throws }) => ({
    line: 1,
    reads: payloadOf(reads),
    returns: payloadOf(returns),
    throws: payloads(throws),
  });
  return {
    file: 'contract.json',
    processes: payloads(processes),
    jobs: new Map(mapped(jobs, jobOf)),
    messages: payloads(messages),
    signals: payloads(signals),
    userTasks: payloads(userTasks),
  };
}

export function sourceOf({ kind, id, text }, folder = '') {
  const file = `${folder}${id}.${kind}`;
  if (kind === 'form') return { file, kind, json: text };
  const bytes = new TextEncoder().encode(kind === 'bpmn' ? modelToXml(text) : text);
  const { processes } = kind === 'bpmn' ? readDeployedBpmn({ name: file, bytes }) : {};
  return { file, kind, xml: parseXml(bytes).document, processes };
}

export const dataOfSources = (sources, contract?) => readModelData(sources, contract && contractOf(contract));

export const dataOfModels = (models, contract?) =>
  dataOfSources(
    models.map((model) => sourceOf(model)),
    contract,
  );

/** An instance with tokens at the elements, as in `review wait`. */
export const instanceAt = (elementIds: string, more = {}) => ({
  variables: [],
  tokens: elementIds.split(' ').map((elementId) => ({ elementId, locals: [] })),
  ...more,
});
