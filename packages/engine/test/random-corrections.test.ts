// Over generated models with loops, parallel branches, calls and reused names: after an accepted correction, each retried step reads
// the corrected value and no unrelated variable has changed. After a rejected one, nothing has changed (spec 13 §9.7).
// The oracle is a spreadsheet with one cell for each variable. It knows where each value came from, which the engine does not.
// @module-tag long
import { deepStrictEqual, ok, strictEqual } from 'node:assert';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';

const VALUE = 'corrected';
const name = fc.constantFrom('a', 'b', 'c');
/** Concatenates the variables that exist, and a suffix. */
const formula = fc.record({ reads: fc.array(name, { maxLength: 2 }), suffix: fc.constantFrom('', '', '!') });
const mapping = fc.oneof(
  fc.record({ target: name, formula }),
  name.map((target) => ({ target, formula: { reads: [target], suffix: '' } })),
);
const branches = (depth: number) =>
  fc.array(
    fc.record({
      kind:
        depth === 0
          ? fc.constant('serviceTask')
          : fc.constantFrom('serviceTask', 'subProcess', 'callActivity'),
      loop: fc.option(fc.record({ target: name, formula }), { freq: 2 }),
      mappings: fc.uniqueArray(mapping, { maxLength: 2, selector: ({ target }) => target }),
      inner: depth === 0 ? fc.constant([]) : branches(depth - 1),
    }),
    { minLength: 1, maxLength: 2 },
  );
const scenario = fc.record({
  nodes: branches(2),
  platform: fc.constantFrom('8.3.0', '8.9.0'),
  variables: fc.constantFrom({ a: 'A', b: 'B' }, { a: 'same', b: 'same' }, { a: 'A' }),
  name,
  selection: fc.option(fc.array(fc.nat(), { minLength: 1, maxLength: 2 }), { freq: 3 }),
  scope: fc.option(fc.nat(), { freq: 2 }),
});

/** A scope is named by the IDs and the loop counters on the path to it. */
class Sheet {
  readonly cells = new Map();
  /** For each task, its visible cells by name, and all cells in its own process instance that are around it. */
  readonly steps = new Map();
  readonly processes = new Map<string, string>();

  constructor(
    nodes,
    readonly platform,
    variables,
  ) {
    const cells = Object.entries(variables).map(([each, suffix]) => this.#cell('/p', each, [], suffix));
    this.#process('p', '/p', nodes, cells);
  }

  #cell(scope, name, sources, suffix, isMapping = false) {
    const cell = { scope, name, sources, suffix, isMapping };
    this.cells.set(`${scope} ${name}`, cell);
    return cell;
  }

  #process(id, scope, nodes, around) {
    this.processes.set(
      id,
      `process ${id} platform=${this.platform}\n${this.#flow(id, scope, nodes, around, scope)}`,
    );
  }

  #flow(prefix, scope, nodes, around, process) {
    const lines = nodes.map((node, index) => {
      const id = `${prefix}_${index}`;
      const paths = node.loop
        ? [1, 2].map((counter) => `${scope}/${id}/${id}#${counter}`)
        : [`${scope}/${id}`];
      const [text] = paths.map((path, item) => this.#element(id, path, node, item, [...around], process));
      return `${text}\n${id}_flow: ${prefix}_fork -> ${id}`;
    });
    return [
      `${prefix}_start: startEvent`,
      `${prefix}_fork: parallelGateway`,
      `${prefix}_first: ${prefix}_start -> ${prefix}_fork`,
      ...lines,
    ].join('\n');
  }

  #element(id, scope, { kind, loop, mappings, inner }, item, around, process) {
    const sourcesOf = ({ reads }) =>
      reads.flatMap((read) => around.findLast((cell) => cell.name === read) ?? []);
    const feel = (sources, suffix) =>
      [...sources.map((cell) => cell.name), ...(suffix || sources.length === 0 ? [`"${suffix}"`] : [])].join(
        ' + ',
      );
    let text = `${id}: ${kind}`;
    if (loop) {
      const sources = sourcesOf(loop.formula);
      text += ` loop.inputElement=${loop.target} loop.inputCollection='=[${feel(sources, '0')}, ${feel(sources, '1')}]'`;
      around.push(this.#cell(scope, loop.target, sources, String(item)));
    }
    for (const { target, formula } of mappings) {
      const sources = sourcesOf(formula);
      text += ` in.${target}='=${feel(sources, formula.suffix)}'`;
      around.push(this.#cell(scope, target, sources, formula.suffix, true));
    }
    if (kind === 'subProcess') return `${text} {\n${this.#flow(id, scope, inner, around, process)}\n}`;
    const visible = new Map(around.map((cell) => [cell.name, cell]));
    if (kind === 'serviceTask') {
      this.steps.set(scope, { visible, process, around: around.filter((cell) => this.isStored(cell)) });
      return `${text} type=work`;
    }
    // A called process gets copies of the variables that its call activity sees.
    const called = `${scope}/${id}_called`;
    this.#process(
      `${id}_called`,
      called,
      inner,
      [...visible.values()].map((cell) => this.#cell(called, cell.name, [cell], '', true)),
    );
    return `${text} calls=${id}_called`;
  }

  /** False for a loop item that a mapping has replaced. */
  isStored(cell) {
    return this.cells.get(`${cell.scope} ${cell.name}`) === cell;
  }

  /** The variable of the same name that has been passed down unchanged. */
  originOf(cell) {
    const [source, second] = cell.sources;
    const isPassed =
      cell.isMapping &&
      cell.suffix === '' &&
      second === undefined &&
      source?.name === cell.name &&
      this.isStored(source);
    return isPassed ? this.originOf(source) : cell;
  }
}

function valueOf(cell, meant = new Set()) {
  return meant.has(cell)
    ? VALUE
    : cell.sources.map((source) => valueOf(source, meant)).join('') + cell.suffix;
}

function check({ nodes, platform, variables, name, selection, scope }) {
  const sheet = new Sheet(nodes, platform, variables);
  const scene = new InstanceScene([[...sheet.processes.values()].join('\n')]);
  scene.start('p', variables);
  for (const { key } of scene.rows('jobs')) scene.send('JOB', 'FAIL', key, { retries: 0 });
  const pathOf = (key) => {
    if (key < 0) return '';
    const { value } = scene.state.instanceOf(key);
    const isItem =
      value.flowScopeKey > 0 &&
      scene.state.instanceOf(value.flowScopeKey).value.elementId === value.elementId;
    const counter = isItem ? `#${scene.state.localVariable(key, 'loopCounter').value}` : '';
    return `${pathOf(value.flowScopeKey > 0 ? value.flowScopeKey : value.parentElementInstanceKey)}/${value.elementId}${counter}`;
  };
  const stored = () =>
    new Map(
      scene.records
        .filter(({ valueType, value }) => valueType === 'VARIABLE' && value.name !== 'loopCounter')
        .map(({ value }) => [`${pathOf(value.scopeKey)} ${value.name}`, JSON.parse(value.value)]),
    );
  const before = stored();
  deepStrictEqual(before, new Map([...sheet.cells].map(([id, cell]) => [id, valueOf(cell)])));

  const all = scene.rows('incidents');
  let incidents = selection ? [...new Set(selection.map((index) => all[index % all.length]))] : all;
  const stepOf = ({ elementInstanceKey }) => sheet.steps.get(pathOf(elementInstanceKey));
  const namesakesOf = (incident) => stepOf(incident).around.filter((cell) => cell.name === name);
  const idOf = (cell) => /(\w+)(#\d)?$/.exec(cell.scope)[1];
  const choices = scope === null ? [] : namesakesOf(incidents[0]).map(idOf);
  const scopeId = choices[scope % choices.length] ?? '';
  const chosenAt = (incident) => namesakesOf(incident).filter((cell) => idOf(cell) === scopeId);
  if (scopeId) incidents = incidents.filter((incident) => chosenAt(incident).length > 0);
  const candidates = incidents.map(
    (incident) =>
      new Set(scopeId ? chosenAt(incident) : namesakesOf(incident).map((cell) => sheet.originOf(cell))),
  );
  const meant = new Set(candidates.flatMap((cells) => [...cells]));

  const [key, ...otherIncidentKeys] = incidents.map((incident) => incident.key);
  const correct = () =>
    scene.send('VARIABLE_DOCUMENT', 'CORRECT', key, {
      scopeKey: -1,
      variables: JSON.stringify({ [name]: VALUE }),
      otherIncidentKeys,
      scopeId,
    });
  const written = scene.records.length;
  const { reason } = correct();
  if (reason !== undefined) {
    ok(scene.records.slice(written).every(({ recordType }) => recordType !== 'EVENT'));
    const isClear = scopeId || (meant.size <= 1 && candidates.every(({ size }) => size === meant.size));
    ok(!isClear || incidents.some((incident) => stepOf(incident).process !== '/p'), reason);
    return 'rejected';
  }

  ok(
    candidates.every(({ size }) => size <= 1),
    'One of several namesakes was guessed',
  );
  ok(
    scopeId || new Set([...meant].map((cell) => valueOf(cell))).size <= 1,
    'Different variables got one value',
  );
  const created = incidents
    .filter((incident) => namesakesOf(incident).length === 0)
    .map((incident) => `${stepOf(incident).process} ${name}`);
  const after = stored();
  for (const [id, value] of after)
    if (value !== before.get(id))
      strictEqual(value, created.includes(id) ? VALUE : valueOf(sheet.cells.get(id), meant), id);
  strictEqual(correct().reason, undefined);
  deepStrictEqual(stored(), after);

  for (const incident of incidents) {
    scene.send('JOB', 'UPDATE_RETRIES', incident.jobKey, { retries: 1 });
    scene.send('INCIDENT', 'RESOLVE', incident.key, {});
  }
  const { jobs } = scene.send('JOB_BATCH', 'ACTIVATE', -1, {
    type: 'work',
    worker: 'w',
    timeout: 1_000,
    maxJobsToActivate: 100,
  }).record.value;
  strictEqual(jobs.length, incidents.length);
  for (const job of jobs) {
    const { loopCounter: _, ...read } = JSON.parse(job.variables);
    const expected = [...stepOf(job).visible].map(([each, cell]) => [each, valueOf(cell, meant)]);
    deepStrictEqual(read, { [name]: VALUE, ...Object.fromEntries(expected) });
  }
  return incidents.length > 1 ? 'accepted for several' : 'accepted';
}

it('a correction changes what is meant and its copies, or nothing', async () => {
  const outcomes = new Set();
  await fc.assert(
    fc.property(scenario, (drawn) => void outcomes.add(check(drawn))),
    { numRuns: Number(process.env['GREVY_RANDOM_RUNS'] ?? 150) },
  );
  expect(outcomes).toEqual(new Set(['rejected', 'accepted', 'accepted for several']));
});
