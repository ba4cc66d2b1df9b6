/** The phrases, in English and German, from which the error message for a form field's pattern is built. */

export const ENGLISH_PATTERN = {
  plain: 'This entry does not have the expected format.',
  invalid: 'This entry cannot be checked, because the form has a mistake.',
  enter: (expected: string) => `Enter ${expected}.`,
  only: (kinds: string) => `Use only ${kinds}.`,
  contain: (expected: string) => `The entry must contain ${expected}.`,
  beginWith: (expected: string) => `The entry must begin with ${expected}.`,
  endWith: (expected: string) => `The entry must end with ${expected}.`,
  then: ', then ',
  quoted: (text: string) => `“${text}”`,
  optional: (text: string) => `optionally ${text}`,
  anyNumber: 'any number of',
  atLeast: (count: number) => `at least ${count}`,
  atMost: (count: number) => `up to ${count}`,
  between: (min: number, max: number) => `${min} to ${max}`,
  /** The name of each character class, in the singular and the plural. */
  kinds: {
    digit: ['digit', 'digits'],
    letter: ['letter A–Z', 'letters A–Z'],
    upperCase: ['capital letter A–Z', 'capital letters A–Z'],
    lowerCase: ['small letter a–z', 'small letters a–z'],
    space: ['space', 'spaces'],
    character: ['character', 'characters'],
  } satisfies Record<string, [string, string]>,
};

export type CharacterKind = keyof typeof ENGLISH_PATTERN.kinds;

/** The German phrases. Every sentence takes its object in the accusative, so each noun needs only one case. */
export const GERMAN_PATTERN: typeof ENGLISH_PATTERN = {
  plain: 'Diese Eingabe hat nicht das erwartete Format.',
  invalid: 'Diese Eingabe kann nicht geprüft werden, weil das Formular einen Fehler hat.',
  enter: (expected) => `Geben Sie ${expected} ein.`,
  only: (kinds) => `Verwenden Sie nur ${kinds}.`,
  contain: (expected) => `Die Eingabe muss ${expected} enthalten.`,
  beginWith: (expected) => `Geben Sie am Anfang ${expected} ein.`,
  endWith: (expected) => `Geben Sie am Ende ${expected} ein.`,
  then: ', dann ',
  quoted: (text) => `„${text}“`,
  optional: (text) => `wahlweise ${text}`,
  anyNumber: 'beliebig viele',
  atLeast: (count) => `mindestens ${count}`,
  atMost: (count) => `bis zu ${count}`,
  between: (min, max) => `${min} bis ${max}`,
  kinds: {
    digit: ['Ziffer', 'Ziffern'],
    letter: ['Buchstaben A–Z', 'Buchstaben A–Z'],
    upperCase: ['Großbuchstaben A–Z', 'Großbuchstaben A–Z'],
    lowerCase: ['Kleinbuchstaben a–z', 'Kleinbuchstaben a–z'],
    space: ['Leerzeichen', 'Leerzeichen'],
    character: ['Zeichen', 'Zeichen'],
  },
};
