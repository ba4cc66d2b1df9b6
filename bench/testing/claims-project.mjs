// A project of several claims applications, which share one contract. Each has three processes, of which one calls another, eight
// forms and a decision.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const SOURCE = fileURLToPath(new URL('../company/claims', import.meta.url));
const CONTRACT = 'contract.yaml';
/** Matches the ID of a process, a decision, its file or a form, where it is defined or referred to. */
const ID =
  /(?<=<(?:process|decision) id="|MODEL\/" id="|\b(?:process|decision|form)Id="|^ {2}"id": ")[^"]+/gm;

export const PROCESSES_PER_APPLICATION = 3;

const textOf = (name) => readFileSync(join(SOURCE, name), 'utf8');

/** Writes a file of the application with this number. Each version of the claim's process has another name. */
export function saveClaimsFile(folder, application, name, version) {
  const text = textOf(name)
    .replace(ID, `$&${application}`)
    .replace('name="Household claim"', `name="Household claim ${version}"`);
  writeFileSync(join(folder, name.replace('.', `${application}.`)), text);
}

export function writeClaimsProject(folder, applications) {
  const numbers = Array.from({ length: applications }, (_, number) => number);
  for (const name of readdirSync(SOURCE).filter((each) => each !== CONTRACT))
    for (const number of numbers) saveClaimsFile(folder, number, name, 1);
  const contract = textOf(CONTRACT).replace(/^ {2}claim(:\n.*?\n)(?=jobs:)/ms, (_, entry) =>
    numbers.map((number) => `  claim${number}${entry}`).join(''),
  );
  writeFileSync(join(folder, CONTRACT), contract);
}
