/** Prints the response of a zbctl command as JSON, or as a sentence if the command's `--output` asks for that. */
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

const always = (): boolean => true;

/**
 * For each response field of Camunda 8.9 and 8.10, a test of whether to omit its value. Scripts compare zbctl's output, so such a
 * field is printed only if its feature is in use.
 */
const IS_LEFT_OUT = new Map<string, (value: unknown) => boolean>([
  ['brokerId', always],
  ['clusterId', always],
  ['decisionEvaluationKey', always],
  ['decisionEvaluationInstanceKey', always],
  ['physicalTenantId', always],
  ['resourceKey', always],
  ['zone', always],
  ['businessId', (value) => value === ''],
  ['kind', (value) => value === 'BPMN_ELEMENT'],
  ['listenerEventType', (value) => value === 'UNSPECIFIED'],
  ['priority', (value) => value === 0],
  ['tags', (value) => Array.isArray(value) && value.length === 0],
]);

export function printJson(response: object): void {
  process.stdout.write(
    prettyJson(response, (name, value) => (IS_LEFT_OUT.get(name)?.(value) === true ? undefined : value)),
  );
}

/** Prints the response in the format of `--output`. A format other than `human` or `json` prints an empty line. */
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
