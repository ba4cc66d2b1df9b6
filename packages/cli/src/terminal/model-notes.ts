/** Shows the warnings of a deployment. They go to stderr, so that scripts read the same output with and without them. */
import type { DeploymentWarnings } from '@grevy/client';
import { formatText } from './format-text.js';

export function printModelNotes({ warnings = [], omittedWarnings = 0 }: DeploymentWarnings): void {
  for (const { message } of warnings) process.stderr.write(`note: ${formatText(message)}\n`);
  if (omittedWarnings > 0) {
    process.stderr.write(`note: ${omittedWarnings} more warnings are in the log of the server.\n`);
  }
}
