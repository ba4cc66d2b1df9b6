/**
 * Checks the case names of process instances, which are their display names, and the search for words in these names
 * (docs/reference/search.md, "Cases").
 */
import { PROCESS_INSTANCES } from './entities/process-instances.js';
import { VARIABLES } from './entities/variables.js';
import { type Entity, itemsOf } from './entity.js';
import { matching } from './filter.js';
import type { History } from './history.js';
import { type Check, expectItems, type Inspection, pick, read, violation } from './inspection.js';
import { outcomeOf } from './instance-events.js';
import { type Item, itemIn, itemsIn, listIn, textIn } from './item.js';
import { drawFilter, LARGEST_PAGE, searchOf } from './search-check.js';

const IDENTIFIER = /^(.+?)_?(Id|ID|id|Key|key|Number|number|No)$/;

/** Matches the strings and numbers in JSON. A match for a field name includes its colon, so that it can be told from a value. */
const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*":?|-?\d[\d.eE+-]*/g;

const LISTED_INSTANCES: Entity = {
  ...PROCESS_INSTANCES,
  itemsOf: (history) =>
    itemsOf(PROCESS_INSTANCES, history).map((each) => ({
      ...each,
      caseName: caseNameOf(each, history),
      outcome: outcomeOf(history, textIn(each['processInstanceKey'])),
    })),
};

/**
 * Checks the monitor's list of instances with three searches: an ordinary one, one for words in case names, and one for words in
 * values.
 */
export const listedInstances: Check = async (operation, inspection) => {
  await searchOf(LISTED_INSTANCES)(operation, inspection);
  const all = itemsOf(LISTED_INSTANCES, inspection.history);
  if (all.length === 0) return;
  const namesOf = (instance: Item) => searchedNamesOf(instance, inspection.history);
  const textsOf = (instance: Item) => valuesOf(instance, ownNameOf(instance, inspection.history));
  const caseName = drawWords(all.flatMap(namesOf), inspection);
  const filter = inspection.random() < 0.5 ? drawFilter(operation, all, inspection.random) : {};
  const expected = matching(all, filter, LISTED_INSTANCES).filter((each) =>
    hasWords(namesOf(each), caseName),
  );
  const query = { operation, body: { filter, caseName, page: { limit: LARGEST_PAGE } } };
  const { items, caseSearch = null } = itemIn(await read(query, inspection));
  expectItems(query, itemsIn(items), expected, LISTED_INSTANCES.id);
  const { isComplete, processInstanceKeys } = itemIn(caseSearch);
  if (isComplete !== true || listIn(processInstanceKeys).length !== expected.length)
    throw violation(query, 'has a wrong caseSearch', caseSearch);

  const contains = drawWords(all.flatMap(textsOf), inspection);
  const byValue = { operation, body: { filter, contains, page: { limit: LARGEST_PAGE } } };
  const containing = matching(all, filter, LISTED_INSTANCES).filter((each) =>
    hasWords(textsOf(each), contains),
  );
  expectItems(
    byValue,
    itemsIn(itemIn(await read(byValue, inspection))['items']),
    containing,
    LISTED_INSTANCES.id,
  );
};

/**
 * Returns the strings and numbers that a `contains:` search covers. The variables are not parsed, so that numbers keep their
 * spelling.
 */
function valuesOf({ variables, businessId = null, tags }: Item, caseName: string | null): readonly string[] {
  const tokens = itemsIn(variables).flatMap(({ value }) => textIn(value).match(STRING_OR_NUMBER) ?? []);
  const values = tokens
    .filter((token) => !token.endsWith(':'))
    .map((token) => (token.startsWith('"') ? String(JSON.parse(token)) : token));
  return [...values, ...[businessId, caseName, ...listIn(tags)].filter((each) => each !== null).map(textIn)];
}

/** Returns the expected case name of a process instance or a user task. */
function caseNameOf(subject: Item, history: History): string | null {
  return ownNameOf(subject, history, rootNameOf(subject, history));
}

/** Returns the names by which a search finds an instance or a task: its own case name, and the name of its root instance. */
export function searchedNamesOf(subject: Item, history: History): readonly string[] {
  return [ownNameOf(subject, history), rootNameOf(subject, history)].filter((name) => name !== null);
}

function rootNameOf({ processInstanceKey }: Item, history: History): string | null {
  const instanceOf = (key: unknown) =>
    itemsOf(PROCESS_INSTANCES, history).find((each) => each['processInstanceKey'] === key);
  const rootKey = instanceOf(processInstanceKey)?.['rootProcessInstanceKey'];
  const root = rootKey === processInstanceKey ? undefined : instanceOf(rootKey);
  return root === undefined ? null : ownNameOf(root, history);
}

function ownNameOf(subject: Item, history: History, rootName: string | null = null): string | null {
  const { processInstanceKey, elementInstanceKey, processDefinitionId } = subject;
  // Take the business ID from the process instance. A task does not have the business ID if that was assigned after the task was
  // created.
  const { businessId = null } =
    itemsOf(PROCESS_INSTANCES, history).find((each) => each['processInstanceKey'] === processInstanceKey) ??
    subject;
  const variables =
    elementInstanceKey !== undefined
      ? itemsIn(subject['visibleVariables'])
      : itemsOf(VARIABLES, history).filter((each) => each['processInstanceKey'] === processInstanceKey);
  const own = variables.filter(({ scopeKey }) => scopeKey === processInstanceKey);
  const displayNameIn = (some: readonly Item[]) =>
    textOf(some.find(({ name }) => name === 'taskContextDisplayName'))?.slice(0, 300);
  const displayName =
    elementInstanceKey === undefined
      ? (displayNameIn(own) ?? rootName ?? displayNameIn(variables.filter((each) => !own.includes(each))))
      : (displayNameIn(variables.filter(({ scopeKey }) => scopeKey === elementInstanceKey)) ??
        displayNameIn(own) ??
        rootName ??
        undefined);
  if (displayName !== undefined || businessId !== null) return displayName ?? textIn(businessId);

  const stemOf = ({ name }: Item) => IDENTIFIER.exec(textIn(name))?.[1]?.toLowerCase();
  const identifiers = own
    .filter((each) => stemOf(each) !== undefined && (textOf(each)?.length ?? Infinity) <= 60)
    .sort((one, other) => (textIn(one['name']) < textIn(other['name']) ? -1 : 1));
  const identifier =
    identifiers.find(({ name }) => name === 'businessKey') ??
    identifiers.find((each) =>
      textIn(processDefinitionId)
        .toLowerCase()
        .includes(stemOf(each) ?? ''),
    ) ??
    identifiers[0];
  return textOf(identifier) ?? null;
}

function textOf(variable: Item | undefined): string | undefined {
  if (variable === undefined || variable['isTruncated'] === true) return undefined;
  const json = textIn(variable['value']);
  const text = json.startsWith('"') ? String(JSON.parse(json)).trim() : /^-?\d+$/.test(json) ? json : '';
  return text === '' ? undefined : text;
}

/** Generates a search text from one or two word endings of a random name, each in upper or lower case. */
export function drawWords(names: readonly string[], inspection: Inspection): string {
  const { random } = inspection;
  const words = pick(names, inspection)?.match(/[\p{L}\p{N}-]+/gu) ?? ['nothing'];
  const drawPart = () => {
    const letters = Array.from(pick(words, inspection) ?? '');
    const part = letters.slice(Math.floor(random() * letters.length)).join('');
    return random() < 0.5 ? part.toUpperCase() : part.toLowerCase();
  };
  return random() < 0.5 ? drawPart() : `${drawPart()} ${drawPart()}`;
}

export function hasWords(names: readonly string[], text: string): boolean {
  const words = text.split(' ');
  const proper = words.filter((word) => /[^-]/.test(word));
  if (proper.length === 0) return words.every((word) => names.some((name) => name.includes(word)));
  return proper.every((word) => {
    const ignored = /\d/.test(word) ? /(?!,\s)[\s\p{P}\p{Cf}`]/gu : /[\p{P}\p{Cf}`]/gu;
    // Each text is compared in two spellings, because an umlaut may be written either way: `Ü` becomes both `U` and `Ue`.
    const spellingsOf = (each: string) => {
      const compared = each.toUpperCase().normalize('NFKD').replace(ignored, '');
      return [compared, compared.replace(/(?<=[AOU])\u0308/g, 'e')].map((spelling) =>
        spelling.replace(/[\u0300-\u036f]/g, ''),
      );
    };
    // Builds the regular expression for one part of a hyphenated search word. The texts are upper case, except for the `e` of a
    // spelled-out umlaut, as in `Ue`. The part's first letter matches only upper case, so a match cannot begin at that `e`.
    const patternOf = (piece: string) =>
      `(?:${spellingsOf(piece)
        .join('|')
        .replace(/(?<=[^|])e/gi, '[Ee]')})`;
    const pattern = new RegExp(word.split('-').map(patternOf).join('[,\\s]*'));
    return names.flatMap(spellingsOf).some((spelling) => pattern.test(spelling));
  });
}
