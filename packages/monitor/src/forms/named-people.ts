/** Shows the names of people in a form. Its data keeps the usernames, so conditions and submitted values do not change. */
import type { Component } from './schema.js';

export interface NamedPerson {
  readonly username: string;
  readonly name: string;
}

/** By the variable or the path that holds the username. */
export type People = ReadonlyMap<string, NamedPerson>;

/** The templates of a form find the list of its people under this name. */
export const PEOPLE_VARIABLE = '_people_';

const TEMPLATES = ['text', 'content', 'label', 'description'];

/** Tags, link targets and code keep the username. So does an insertion that is no word of its own, as in an e-mail address. */
const INSERTION =
  /<\w[^<>]*>|\]\([^()]*\)|`[^`]*`|(?<=(?:^|[\s>(|"“„])[*_]{0,3})\{\{([^{}]+)\}\}(?![@/]|[._-]?[\p{L}\p{N}])/gu;

export function withNamesOfPeople(component: Component, people: People): Component {
  if (people.size === 0) return component;
  const named = (written: string, path = ''): string => {
    const position = [...people.keys()].indexOf(path.trim()) + 1;
    const person = `${PEOPLE_VARIABLE}[${position}]`;
    // The value may be another one after an edit, or in a row of a list.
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
