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

const SEEDS = [1, 2, 3, 4, 5, 6];
const SAVES = 15;
const FOLDER = new URL('../../../bench/company/claims/', import.meta.url);
const CLAIMS: Project = Object.fromEntries(
  readdirSync(FOLDER).map((name) => [name, readFileSync(new URL(name, FOLDER), 'utf8')]),
);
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
      ? pick(['contract.yaml', 'contract.yml'])
      : `${pick(['a', 'z', 'more/m'])}${save}${extname(name)}`;
  const changes: ((project: Project, name: string, save: number) => Project)[] = [
    misspell,
    (project) => misspell(project, pick(Object.keys(project).filter((name) => /bpmn$|ml$/.test(name)))),
    (project, name) => ({ ...project, [name]: `\n${project[name]}` }),
    (project, name, save) => ({ ...without(project, name), [renamed(name, save)]: project[name] }),
    without,
    (project) => {
      const name = pick(Object.keys(CLAIMS));
      return { ...project, [name]: CLAIMS[name] };
    },
  ];
  const states = [seed % 2 === 0 ? CLAIMS : without(CLAIMS, 'contract.yaml')];
  for (let save = 0; save < SAVES; save++)
    states.push(pick(changes)(states[save], pick(Object.keys(states[save])), save));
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
