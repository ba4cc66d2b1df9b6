/** How zbctl's commands print a response: JSON, or for those with `--output` a sentence. */
import type { FlagValues } from '../terminal/flag-options.js';
import type { Flag } from '../terminal/flag.js';
import { prettyJson } from '../terminal/output.js';

export const OUTPUT_FLAG: Flag = {
  name: 'output',
  short: 'o',
  type: 'string',
  default: 'human',
  description: 'Form of the output: human or json',
};

export function printJson(response: object): void {
  process.stdout.write(prettyJson(response));
}

/** Another form than the two prints an empty line. */
export function printResponse(flags: FlagValues, sentence: string, response: object): void {
  switch (flags.text('output')) {
    case 'human':
      process.stdout.write(`${sentence}\n`);
      return;
    case 'json':
      printJson(response);
      return;
    default:
      process.stdout.write('\n');
  }
}
