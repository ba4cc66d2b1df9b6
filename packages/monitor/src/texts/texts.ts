/**
 * The UI texts in the language of the page. They are English unless the page selects another language before its first render.
 */
import { ENGLISH, type Texts } from './english.js';

export let texts: Texts = ENGLISH;

/** The language of the page with the region that the browser has for it, such as `de-CH`. */
export function localeOfPage(): string {
  return navigator.languages.find((tag) => tag.split('-')[0] === texts.language) ?? texts.language;
}

export function setTexts(catalogue: Texts): void {
  texts = catalogue;
  document.documentElement.lang = catalogue.language;
}
