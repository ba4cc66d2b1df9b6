/**
 * Derives the display name that lets people tell one process instance from the others of the same process. The task list, the
 * monitor and their searches all use this name (ADR 189).
 */
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { MAX_CASE_NAME_LENGTH, MAX_IDENTIFIER_LENGTH } from '../limits.js';
import { BUSINESS_KEY } from './instance-terms.js';

/** The JSON text that the server writes instead of a masked value. */
export const HIDDEN = '"(hidden)"';

/** The variable in which a model stores the display name of a process instance. */
export const DISPLAY_NAME = 'taskContextDisplayName';

/** The suffixes that mark a variable's name as an identifier. */
export const IDENTIFIER_ENDINGS = ['Id', 'ID', 'id', 'Key', 'key', 'Number', 'number', 'No'];

const NAMED_LIKE_IDENTIFIER = new RegExp(`^(.+?)_?(?:${IDENTIFIER_ENDINGS.join('|')})$`);

export interface CaseVariable {
  readonly name: string;
  /** The variable's value as JSON text. */
  readonly value: string;
}

export interface CaseSources {
  readonly processDefinitionId: string;
  readonly businessId: string | null;
  /** The variables of the process instance itself. */
  readonly variables: readonly CaseVariable[];
  /**
   * For a called instance, the display name of its root instance. It is used unless the called instance has a display name of its
   * own.
   */
  readonly rootName?: string;
  /**
   * Whether the variables' values may contain the placeholder for masked text; true by default. If so, a string with that
   * placeholder is not used as the display name.
   */
  readonly isMasked?: boolean;
}

/**
 * Returns the display name of a process instance. Models often set it as a local variable, by an input mapping of a user task. So
 * if neither the instance nor its root has a display name, the oldest local one is used.
 * @param localVariables the local variables of all the instance's elements, oldest first
 */
export function instanceCaseName(
  sources: CaseSources,
  localVariables: readonly CaseVariable[],
): string | null {
  return caseNameOf(
    displayNameIn(sources.variables, sources) ?? sources.rootName ?? displayNameIn(localVariables, sources),
    sources,
  );
}

/**
 * Returns the name under which a user task's process instance is shown. A display name in the task's local variables takes
 * precedence over the instance's.
 */
export function taskCaseName(sources: CaseSources, taskVariables: readonly CaseVariable[]): string | null {
  return caseNameOf(
    displayNameIn(taskVariables, sources) ?? displayNameIn(sources.variables, sources) ?? sources.rootName,
    sources,
  );
}

function caseNameOf(displayName: string | undefined, sources: CaseSources): string | null {
  return displayName ?? sources.businessId ?? identifierOf(sources) ?? null;
}

function displayNameIn(variables: readonly CaseVariable[], { isMasked }: CaseSources): string | undefined {
  const value = variables.find(({ name }) => name === DISPLAY_NAME)?.value;
  return value === undefined ? undefined : namingText(value, isMasked)?.slice(0, MAX_CASE_NAME_LENGTH);
}

/**
 * Returns the case's identifier. It prefers the variable `businessKey`, then a variable named after the process, such as
 * `orderId` in `order`, and then the alphabetically first variable that is named like an ID or a number.
 */
function identifierOf({ variables, processDefinitionId, isMasked }: CaseSources): string | undefined {
  const process = processDefinitionId.toLowerCase();
  const rankOf = (name: string) => {
    const stem = NAMED_LIKE_IDENTIFIER.exec(name)?.[1]?.toLowerCase();
    return name === BUSINESS_KEY ? 0 : stem === undefined ? undefined : process.includes(stem) ? 1 : 2;
  };
  const [best] = variables
    .flatMap(({ name, value }) => {
      const rank = rankOf(name);
      const text = rank === undefined ? undefined : namingText(value, isMasked);
      return rank === undefined || text === undefined || text.length > MAX_IDENTIFIER_LENGTH
        ? []
        : [{ name, text, rank }];
    })
    .sort((one, other) => one.rank - other.rank || (one.name < other.name ? -1 : 1));
  return best?.text;
}

/**
 * Returns the text of a string or an integer. Returns undefined for other values, empty strings and strings with a hidden part.
 */
export function namingText(json: string, isMasked = true): string | undefined {
  if (/^-?\d+$/.test(json)) return json;
  if ((isMasked && mayHaveHiddenPart(json)) || !json.startsWith('"')) return undefined;
  // A truncated value cannot be parsed.
  const text = tryParseJson(json);
  return typeof text === 'string' && text.trim() !== '' ? text.trim() : undefined;
}
