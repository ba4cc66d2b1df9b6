/** Serves the lists that the read model already returns in their response form. */
import type { Queries } from '@grevy/read-model';
import type { Call } from '../../call.js';

type ListName = {
  readonly [Name in keyof Queries]: Queries[Name]['result'] extends readonly object[] ? Name : never;
}[keyof Queries];

export async function queryItems<Name extends ListName>(
  name: Name,
  query: Queries[Name]['query'],
  call: Call,
): Promise<{ readonly items: Queries[Name]['result'] }> {
  return { items: await call.ask(name, query) };
}
