/** Selects the task list's language. It is the browser's language until the user chooses another. */
import { ENGLISH } from '../texts/english.js';
import { GERMAN } from '../texts/german.js';
import { setTexts } from '../texts/texts.js';

const KEY = 'grevy-language';

export const CATALOGUES = [ENGLISH, GERMAN];

export function startLanguage(): void {
  const wanted = [localStorage.getItem(KEY) ?? '', ...navigator.languages];
  const known = wanted.flatMap((tag) => CATALOGUES.filter(({ language }) => language === tag.split('-')[0]));
  setTexts(known[0] ?? ENGLISH);
}

export function chooseLanguage(language: string): void {
  localStorage.setItem(KEY, language);
  location.reload();
}
