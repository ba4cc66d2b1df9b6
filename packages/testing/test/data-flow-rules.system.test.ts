// The check has its own copy of the engine's rules for scopes. Over generated models, each variable that it calls present at
// a job has to reach that job in the engine.
import { checkModels } from '@grevy/gateway/model-check/check-models';
import { parseContract } from '@grevy/gateway/model-check/contract/read-contract';
import { keyToText } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { TestEngine } from '../src/index.js';

const MODELS = Number(process.env['GREVY_DATA_FLOW_MODELS'] ?? 40);
const NAMES = ['a', 'b', 'c', 'd'];
const FLAGS = Array.from({ length: 60 }, (_, index) => `flag${index}`);
const CONTRACT = JSON.stringify({
  processes: { p: { start: { required: ['items', ...FLAGS] } } },
  jobs: Object.fromEntries([
    ['probe', { reads: { required: NAMES } }],
    ...NAMES.flatMap((name) => [
      [`write-${name}`, { returns: { required: [name] } }],
      [`throw-${name}`, { throws: { E: { required: [name] } } }],
    ]),
    ['wait', {}],
  ]),
  signals: Object.fromEntries(NAMES.map((name) => [name, { required: [name] }])),
});

/** A block adds its elements behind an element, and returns its last one. */
function generate(random: () => number): string {
  const pick = (options) => options[Math.floor(random() * options.length)];
  const maybe = (text: string, chance = 0.25) => (random() < chance ? text : '');
  const name = () => pick(NAMES);
  const processes: string[][] = [];
  let lines: string[] = [];
  let [ids, flags] = [0, 0];
  const link = (from, to, condition = '') => lines.push(`${from}_${to}: ${from} -> ${to}${condition}`);
  const node = (text: string, ...sources: string[]) => {
    const id = `e${ids++}`;
    for (const source of sources) link(source, id);
    lines.push(`${id}: ${text.trim()}`);
    return id;
  };
  const output = () => maybe(` out.${name()}="=${ids}"`);
  const options = () =>
    maybe(` in.${name()}="=${ids}"`) +
    output() +
    maybe(` listeners=${pick(['start', 'end'])}:write-${name()}`, 0.15) +
    maybe(
      ` loop.inputCollection="=items" loop.inputElement=${name()}${maybe(` loop.outputCollection=${name()} loop.outputElement="=1"`)}`,
      0.15,
    );
  const probe = (from) => node('serviceTask type=probe', from);
  const scope = (head: string, fill: () => unknown, ...sources: string[]) => {
    const id = node(`subProcess${head} {`, ...sources);
    fill();
    lines.push('}');
    return id;
  };
  const process = (id: string, depth: number) => {
    const outer = lines;
    processes.push((lines = [`process ${id}`]));
    block(block(probe(node(`startEvent${output()}`)), depth), depth);
    lines = outer;
    return id;
  };
  const caught = (activity, event) =>
    node(
      'exclusiveGateway',
      activity,
      probe(node(`boundaryEvent attachedTo=${activity} ${event}${output()}`)),
    );
  const thrower = (from) => node(`serviceTask type=throw-${name()}${options()}`, from);
  const block = (from: string, depth: number): string => {
    const inner = (source) => block(source, depth - 1);
    const branches = (type: string) => {
      const split = node(`${type} default=e${ids}_e${ids + 1}`, from);
      const [other, chosen] = [node('task', split), node('task')];
      link(split, chosen, ` if "=flag${flags++}"`);
      return node(type, inner(other), inner(chosen));
    };
    const sub = (fill) => scope(options(), () => fill(probe(node(`startEvent${output()}`))), from);
    const handler = (event) =>
      scope(` triggeredByEvent=true${output()}`, () => inner(probe(node(`startEvent ${event}${output()}`))));
    const simple = [
      () => node(`serviceTask type=write-${name()}${options()}`, from),
      () => node(`scriptTask script="=${ids}" result=${name()}${options()}`, from),
      () => node(`intermediateCatchEvent signal=${name()}${output()}`, from),
      () => caught(thrower(from), 'error=E'),
      () => caught(node(`serviceTask type=wait${options()}`, from), `signal=${name()}`),
    ];
    const nested = [
      () => branches('exclusiveGateway'),
      () => branches('inclusiveGateway'),
      () => node('parallelGateway', inner(from), inner(from)),
      () => sub(inner),
      () => sub((start) => [inner(start), node(`endEvent${maybe(' terminate=true', 0.5)}`, inner(start))]),
      () => sub((start) => [inner(start), inner(thrower(start)), handler('error=E')]),
      () => sub((start) => [inner(start), handler(`signal=${name()}`)]),
      () =>
        caught(
          sub((start) => thrower(inner(start))),
          'error=E',
        ),
      () =>
        caught(
          sub((start) => node('endEvent escalation=S', inner(start))),
          'escalation=S',
        ),
      () =>
        node(
          `callActivity calls=${process(`child${ids}`, depth - 1)}${options()}${maybe(' propagateAllChildVariables=false')}${maybe(' propagateAllParentVariables=false')}`,
          from,
        ),
    ];
    return probe(pick(depth > 0 ? [...simple, ...nested] : simple)());
  };
  process('p', 2);
  return processes.flat().join('\n');
}

/** Ends the jobs in a random order, with signals in between. */
async function* probesOf(engine: TestEngine, random: () => number) {
  const open = new Map();
  for (let [step, read, idle] = [1_000, 0, 0]; idle < NAMES.length; step++) {
    const { records, client } = engine;
    for (const { valueType, intent, key, value } of records.slice(read)) {
      if (valueType === 'JOB' && intent === 'CREATED' && value.type !== 'wait')
        open.set(keyToText(key), value.type);
      else if (valueType === 'JOB') open.delete(keyToText(key));
    }
    read = records.length;
    if ([...open.values()].includes('probe'))
      for await (const { jobs } of client.activateJobs({
        type: 'probe',
        worker: 'w',
        timeout: 60_000,
        maxJobsToActivate: 100,
        requestTimeout: -1,
      }))
        for (const job of jobs) yield { elementId: job.elementId, variables: JSON.parse(job.variables) };
    idle = open.size === 0 ? idle + 1 : 0;
    const [jobKey, type = ''] = [...open][Math.floor(random() * open.size)] ?? [];
    const [action, name = NAMES[step % NAMES.length]] = type.split('-');
    const variables = { [name]: step };
    if (jobKey === undefined || random() < 0.05) await engine.broadcast(name, variables);
    else if (action === 'throw' && random() < 0.5)
      await client.throwError({ jobKey, errorCode: 'E', variables });
    else await client.completeJob({ jobKey, variables: action === 'write' ? variables : {} });
    await engine.idle();
  }
}

it('calls a variable present only where the engine has it', async () => {
  const contract = await parseContract('contract.json', CONTRACT);
  const wrong = new Map<string, string>();
  let confirmed = 0;
  for (let seed = 1; seed <= MODELS; seed++) {
    const random = seededRandom(seed);
    const model = generate(random);
    const file = { name: 'p.bpmn', content: Buffer.from(modelToXml(model)) };
    const [{ findings }] = checkModels(
      [{ ...file, path: file.name }],
      { nowMs: 0, zone: 'UTC', random },
      contract,
    );
    expect(findings.filter(({ kind }) => ['rejected', 'incomplete', 'undeclared'].includes(kind))).toEqual(
      [],
    );
    const doubted = new Set(
      findings.map(({ elementId, message }) => `${/needs '(\w)'/.exec(message)?.[1]} at ${elementId}`),
    );

    const engine = await TestEngine.start({ contract: false });
    await engine.deploy(file);
    for (const items of [[-1], [-1, -2], []])
      await engine.start('p', { items, ...Object.fromEntries(FLAGS.map((flag) => [flag, random() < 0.5])) });
    for await (const { elementId, variables } of probesOf(engine, random))
      for (const name of NAMES.filter((each) => !doubted.has(`${each} at ${elementId}`))) {
        if (name in variables) confirmed++;
        else if (!wrong.has(model)) wrong.set(model, `Seed ${seed} lacks ${name} at ${elementId}:\n${model}`);
      }
    await engine.close();
  }
  expect([...wrong.values()].sort((a, b) => a.length - b.length).join('\n\n')).toBe('');
  expect(confirmed).toBeGreaterThan(MODELS * 5);
}, 400_000);
