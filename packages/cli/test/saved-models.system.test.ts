// `grevy dev` keeps results while their files are unchanged. After any saves, it finds and types what a fresh command does.
// This file needs a process of its own, because the cache cannot be turned off again.
import { modelTypesOf } from '@grevy/bpmn/data-flow';
import { findModelFiles } from '@grevy/client';
import { cacheFiles, resultsOf } from '@grevy/protocol/file-cache';
import { seededRandom } from '@grevy/runtime';
import { directoryWith, put } from '@grevy/test-support/mocks/temporary-files';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { extname, join } from 'node:path';
import { expect, it } from 'vitest';
import { checkFiles } from '../src/check/check-files.js';
import { readProject } from '../src/check/read-project.js';
import { formatDeclarations } from '../src/types/declarations.js';

type Project = Readonly<Record<string, string>>;

const SEEDS = [1, 2, 3, 4];
const KINDS = [/\.bpmn$/, /\.dmn$/, /\.form$/, /^contract\./];
const FOLDER = new URL('../../../bench/company/claims/', import.meta.url);
const textOf = (name: string) => readFileSync(new URL(name, FOLDER), 'utf8');
const CLAIMS: Project = {
  ...Object.fromEntries(readdirSync(FOLDER).map((name) => [name, textOf(name)])),
  // An unused entry gives the contract a finding of its own.
  'contract.yaml': `${textOf('contract.yaml')}signals:\n  unused: {}\n`,
};
/** Matches the names of variables, and the references between files. */
const NAME =
  /(?<=(?:source="=|target="|(?:form|process|decision)Id="|type="|"key": "|required: \[|<text>))\w{3,}/g;

/** Returns the states of a project after each of some random saves. */
function statesOf(seed: number): readonly Project[] {
  const random = seededRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)];
  const without = (project: Project, name: string) =>
    Object.fromEntries(Object.entries(project).filter(([other]) => other !== name));
  const misspell = (project: Project, name: string) => {
    const { index = 0 } = pick([...project[name].matchAll(NAME)]) ?? {};
    return { ...project, [name]: project[name].slice(0, index + 1) + project[name].slice(index + 2) };
  };
  const renamed = (name: string, save: number) =>
    name.startsWith('contract.')
      ? `contract.${name.endsWith('.yml') ? 'yaml' : 'yml'}`
      : `${pick(['a', 'z', 'more/m'])}${save}${extname(name)}`;
  const changes: ((project: Project, name: string, save: number) => Project)[] = [
    misspell,
    (project, name) => ({ ...project, [name]: `\n${project[name]}` }),
    (project, name, save) => ({ ...without(project, name), [renamed(name, save)]: project[name] }),
    without,
  ];
  // Each change meets each kind of file, in random order.
  const saves = changes
    .flatMap((change) => KINDS.map((kind) => ({ change, kind, rank: random() })))
    .sort((a, b) => a.rank - b.rank);
  const states = [CLAIMS];
  for (const { change, kind } of saves) {
    const namesIn = (project: Project) => Object.keys(project).filter((name) => kind.test(name));
    const last = states[states.length - 1];
    // If the last file of a kind was deleted, it is added again.
    const added = namesIn(last).length > 0 ? [] : namesIn(CLAIMS).map((name) => [name, CLAIMS[name]]);
    const project = { ...last, ...Object.fromEntries(added) };
    if (added.length > 0) states.push(project);
    states.push(change(project, pick(namesIn(project)), states.length));
  }
  return states;
}

async function outcomesOf(states: readonly Project[], directory: string) {
  const outcomes = [];
  for (const state of states) {
    for (const name of readdirSync(directory)) rmSync(join(directory, name), { recursive: true });
    put(directory, { ...state, 'package.json': '{}' });
    const { report } = await checkFiles(await findModelFiles(directory));
    const types = await readProject([directory], 'No types').then(
      (models) => formatDeclarations(modelTypesOf(models)),
      String,
    );
    outcomes.push({ report, types });
  }
  return outcomes;
}

it('has the findings and types of a fresh command after files are edited, added, renamed and deleted', async () => {
  const isCaching = () =>
    new Set([1, 2].map(() => resultsOf(Buffer.from('a'))('probe', () => ({})))).size === 1;
  const directory = directoryWith();
  const states = SEEDS.flatMap(statesOf);

  expect(isCaching()).toBe(false);
  const fresh = await outcomesOf(states, directory);
  cacheFiles();
  expect(isCaching()).toBe(true);
  const saved = await outcomesOf(states, directory);

  for (const [index, outcome] of saved.entries()) expect(outcome, `state ${index}`).toEqual(fresh[index]);
  // The saves must make a difference, or the comparison would prove nothing.
  expect(new Set(fresh.map(({ report }) => JSON.stringify(report))).size).toBeGreaterThan(states.length / 3);
  expect(new Set(fresh.map(({ types }) => types)).size).toBeGreaterThan(states.length / 6);
});
