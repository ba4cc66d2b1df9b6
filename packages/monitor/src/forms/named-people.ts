/** Shows the names of people in a form. Its data keeps the usernames, so conditions and submitted values do not change. */
import type { Component } from './schema.js';

export interface NamedPerson {
  readonly username: string;
  readonly name: string;
}

/** The people that a form refers to, keyed by the variable or path that holds each username. */
export type People = ReadonlyMap<string, NamedPerson>;

/** The name of the variable through which a form's templates read the list of people. */
export const PEOPLE_VARIABLE = '_people_';

const TEMPLATES = ['text', 'content', 'label', 'description'];

/**
 * Matches each `{{…}}` in which a display name may replace a username. It skips HTML tags, link targets, code, and insertions
 * that are part of a longer word, such as an e-mail address.
 */
const INSERTION =
  /<\w[^<>]*>|\]\([^()]*\)|`[^`]*`|(?<=(?:^|[\s>(|"“„])[*_]{0,3})\{\{([^{}]+)\}\}(?![@/]|[._-]?[\p{L}\p{N}])/gu;

export function withNamesOfPeople(component: Component, people: People): Component {
  if (people.size === 0) return component;
  const named = (written: string, path = ''): string => {
    const position = [...people.keys()].indexOf(path.trim()) + 1;
    const person = `${PEOPLE_VARIABLE}[${position}]`;
    // The generated template shows the person's name only if the variable still holds that person's username. The value can
    // differ after an edit, or in a row of a list.
    return position === 0 ? written : `{{if ${path} = ${person}.username then ${person}.name else ${path}}}`;
  };
  const templates = Object.entries(component).flatMap(([property, text]) =>
    TEMPLATES.includes(property) && typeof text === 'string' && !text.startsWith('=')
      ? [[property, text.replace(INSERTION, named)] as const]
      : [],
  );
  const { type, key = '', components } = component;
  return {
    ...component,
    ...Object.fromEntries(templates),
    ...(type === 'textfield' && { person: people.get(key) }),
    ...(components && { components: components.map((each) => withNamesOfPeople(each, people)) }),
  };
}
