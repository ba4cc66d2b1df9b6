/** Escapes the values that a form inserts into its Markdown texts. */

/**
 * Matches the characters to escape. It leaves out underscores within words and ampersands that begin no entity, which are not
 * markup and are common in URLs.
 */
const MARKUP = /[\\`*[\]<>"|~]|&(?=#?\w+;)|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|^#/gmu;

/** Escapes markup characters as HTML entities, which work both in Markdown and in embedded HTML. */
export function escapeMarkdown(text: string): string {
  return text.replace(MARKUP, (character) => `&#${character.charCodeAt(0)};`);
}
