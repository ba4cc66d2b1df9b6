/** `grevy contract [PATH…]`: drafts the contract of the models. */
import { draftContract } from '@grevy/bpmn/data-flow';
import { formatDraft } from '@grevy/gateway/model-check/contract/format-draft';
import { messageOf } from '@grevy/protocol/message-of';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isFolder, orDefaultFolder } from '../../check/default-folder.js';
import { readProject } from '../../check/read-project.js';
import { CommandFailure } from '../../terminal/failure.js';
import { formatLines } from '../../terminal/format-text.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';

interface ContractOptions extends OutputOptions {
  readonly print?: boolean;
}

export async function contract(given: readonly string[], options: ContractOptions): Promise<void> {
  const models = await readProject(given, 'No contract was drafted');
  const draft = draftContract(models);
  if (models.budget.isExhausted)
    throw new CommandFailure('The models are too large for the data-flow analysis. Name fewer files.');
  const text = await formatDraft(draft);
  if (options.print === true) return printResult(options, formatLines(text.trimEnd()), draft);
  if (models.contract !== undefined)
    throw new CommandFailure(`${models.contract.file} exists. To see a new draft, add --print.`);
  const [first = '.'] = await orDefaultFolder(given);
  const file = join((await isFolder(first)) ? first : dirname(first), 'contract.yaml');
  await writeFile(file, text, { flag: 'wx' }).catch((error: unknown) => {
    throw new CommandFailure(`${file} cannot be written: ${messageOf(error)}`);
  });
  printResult(options, `Wrote ${file}. Complete it, then run "grevy check" and "grevy types".`, { file });
}
