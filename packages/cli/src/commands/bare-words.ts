/**
 * Checks the words without a prefix among the search terms of a command that changes something. A heading, a typo or a key in
 * quotes would otherwise select nothing, and the command would report a success.
 */
import type { SearchPage } from '@grevy/api';
import {
  type Filter,
  filterOf,
  INSTANCE_TERMS,
  lineOf,
  looksLikeKey,
  selectionOf,
  type Terms,
  termsOf,
  valuesOf,
} from '@grevy/api/search';
import type { RestClient } from '../rest/rest-client.js';
import { CommandFailure } from '../terminal/failure.js';
import { noteProcessSpelling } from './process-hint.js';

/** The names that bare words get while they are checked. A user cannot type these names, because they contain a space. */
const BARE = { ofWord: 'bare word', ofNumber: 'bare number' };

/**
 * What a bare word can name, with the searches that show that it exists. The instances count for a process, because they outlast
 * a deleted definition, and because the caller may not be permitted to read definitions.
 */
const SUBJECTS = {
  process: { noun: 'the ID of a deployed process', paths: ['/process-instances', '/process-definitions'] },
  type: { noun: 'the type of a job', paths: ['/jobs'] },
};

/**
 * Returns the filter that selects the targets of a change.
 * @param ofWord the search term that a bare word stands for in this command
 * @throws SearchError, or CommandFailure if a bare word names nothing
 */
export async function checkedSelectionOf(
  words: readonly string[],
  terms: Terms,
  ofWord: keyof typeof SUBJECTS,
  rest: RestClient,
): Promise<Filter> {
  const { noun, paths } = SUBJECTS[ofWord];
  const exists = async (name: string, value: string) => {
    if (name === BARE.ofNumber)
      return (
        looksLikeKey(value) ||
        hasMatch(rest, '/process-instances', filterOf([`key:${value}`], INSTANCE_TERMS))
      );
    const filter = filterOf([lineOf([{ name: ofWord, value }])], terms);
    for (const path of paths) if (await hasMatch(rest, path, filter)) return true;
    return false;
  };
  for (const { name, value: list } of words.flatMap((word) => termsOf(word, { ...terms, ...BARE }))) {
    if (name !== BARE.ofWord && name !== BARE.ofNumber) continue;
    for (const value of valuesOf(list)) {
      if (await exists(name, value)) continue;
      if (looksLikeKey(value.replace(/^\W+|\W+$/g, '')))
        throw new CommandFailure(
          `Nothing was changed: write keys without quotes or brackets, as in ${value.replace(/\W/g, '')}.`,
        );
      if (ofWord === 'process') await noteProcessSpelling(rest, {}, [value]);
      throw new CommandFailure(
        `Nothing was changed: '${value}' is neither a key nor ${noun} that you may see.\n` +
          `To search for it anyway, write ${lineOf([{ name: terms.ofWord, value }])}`,
      );
    }
  }
  return selectionOf(words, { ...terms, ofWord });
}

export async function hasMatch(rest: RestClient, path: string, filter: Filter): Promise<boolean> {
  const found = await rest.send<SearchPage<unknown>>('POST', `${path}/search`, {
    filter,
    page: { limit: 1 },
  });
  return found.items.length > 0;
}
