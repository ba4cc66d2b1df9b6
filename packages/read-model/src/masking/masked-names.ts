/** The names of the variables whose values the API does not show. */

/** What stands in place of a value within a text. */
export const HIDDEN_TEXT = '(hidden)';

/** What stands in place of a whole value, as JSON text. */
export const HIDDEN = JSON.stringify(HIDDEN_TEXT);

/** In any case; `*` stands for any characters. */
export class MaskedNames {
  readonly pattern: RegExp;

  constructor(readonly names: readonly string[]) {
    const alternatives = names.map((name) =>
      name
        .split('*')
        .map((part) => part.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&'))
        .join('[^]*'),
    );
    this.pattern = new RegExp(`^(?:${alternatives.join('|')})$`, 'i');
  }

  has(name: string): boolean {
    return this.pattern.test(name);
  }
}
