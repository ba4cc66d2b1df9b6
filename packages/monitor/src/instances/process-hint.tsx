/** Suggests the processes whose ID differs from the typed ID only in letter case. */
import type { ProcessDefinition, SearchPage } from '@grevy/api';
import { otherSpellingsOf, spellingsRequestOf } from '@grevy/api/search';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';

interface ProcessHintProps {
  readonly typed: string;
  readonly addressOf: (processDefinitionId: string) => string;
}

export function ProcessHint({ typed, addressOf }: ProcessHintProps) {
  const request = spellingsRequestOf(typed);
  const found = useQuery(
    request && typed,
    (signal) => post<SearchPage<ProcessDefinition>>('/process-definitions/search', request, signal),
    never,
  ).value;
  const ids = otherSpellingsOf(typed, found?.items ?? []);
  if (ids.length === 0) return null;
  return (
    <p>
      The ID of a process must match in upper and lower case. Did you mean{' '}
      {ids.map((id, index) => (
        <span key={id}>
          {index > 0 && ' or '}
          <a href={addressOf(id)}>{id}</a>
        </span>
      ))}
      ?
    </p>
  );
}
