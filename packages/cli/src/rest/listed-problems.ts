/** Fetches the server's list of problems, so that commands which print jobs or instances can flag the affected ones. */
import type { ListedProblem, ProblemList } from '@grevy/api';
import { formatUnchecked } from '@grevy/api/problem-words';
import type { OutputOptions } from '../terminal/output.js';
import { type RestClient, RestFailure } from './rest-client.js';

/** Returns the server's problems. If they cannot be read, it returns none, and prints a warning for a server error. */
export async function listedProblems(
  rest: RestClient,
  { json }: OutputOptions,
): Promise<readonly ListedProblem[]> {
  if (json === true) return [];
  try {
    const list = await rest.send<ProblemList>('GET', '/grevy/problems');
    for (const line of formatUnchecked(list)) process.stderr.write(`${line}\n`);
    return list.items;
  } catch (error) {
    if (!(error instanceof RestFailure)) throw error;
    if (error.status >= 500) process.stderr.write(`Could not check for problems: ${error.message}\n`);
    return [];
  }
}
