/** Reads the contract of the project in the current folder. */
import { readContract } from '@grevy/gateway/model-check/contract/read-contract';
import { join } from 'node:path';
import { orDefaultFolder } from './default-folder.js';

export async function readProjectContract(): ReturnType<typeof readContract> {
  return readContract((await orDefaultFolder([])).map((folder) => join(folder, '*.bpmn')));
}
