/** A value that a source gives for one setting, with its origin. */
import type { RawValue } from '../values/raw-value.js';

export type Origin =
  /** `file` may also name an environment variable that contains many settings. `line` is then undefined. */
  | { readonly kind: 'file'; readonly file: string; readonly line: number | undefined }
  | { readonly kind: 'environment'; readonly variable: string }
  | { readonly kind: 'flag'; readonly flag: string }
  /** The value is derived from other settings, and not given by any source. */
  | { readonly kind: 'derived'; readonly reason: string }
  /** The value is a rule that the installation has stored. */
  | { readonly kind: 'rule' };

export interface GivenSetting {
  /** The segments of the setting's name as they were written, from outermost to innermost. */
  readonly path: readonly string[];
  readonly raw: RawValue;
  readonly origin: Origin;
  /** The reason why a placeholder in the value cannot be resolved. It becomes an error only if the setting is used. */
  readonly unfilled?: string | undefined;
}

export function originText(origin: Origin): string {
  switch (origin.kind) {
    case 'file':
      return origin.line === undefined ? origin.file : `${origin.file}:${origin.line}`;
    case 'environment':
      return origin.variable;
    case 'flag':
      return origin.flag;
    case 'derived':
      return origin.reason;
    case 'rule':
      return 'a rule of the installation';
  }
}

/** The name as the user has written it. */
export function writtenName({ path, origin }: GivenSetting): string {
  return origin.kind === 'environment' ? origin.variable : path.join('.');
}

/** Returns the setting's name as the user wrote it, followed by its origin. */
export function nameOf(setting: GivenSetting): string {
  const { origin } = setting;
  return origin.kind === 'environment' ? origin.variable : `${writtenName(setting)} (${originText(origin)})`;
}

/** Returns the items of a setting, which may be given as a list or as a comma-separated string. */
export function itemsOf({ raw }: GivenSetting): readonly string[] {
  const items = typeof raw === 'string' ? raw.split(',') : raw;
  return items.map((item) => item.trim()).filter((item) => item !== '');
}
