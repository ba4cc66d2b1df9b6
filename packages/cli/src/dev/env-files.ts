/** The `.env` files of a project, read with dotenv and dotenv-expand (ADR 305). */
import { readSettingsFile } from '@grevy/configuration';
import { parse } from 'dotenv';
import { expand } from 'dotenv-expand';
import { statSync } from 'node:fs';

/** The files that are read, in order. A later file overrides an earlier one. */
export const ENV_FILES = ['.env', '.env.development', '.env.local', '.env.development.local'];

/**
 * The characters that are hidden from dotenv-expand wherever they are meant literally. The library reads every `$` as a
 * reference, even in single quotes, and fails on braces in a default value. Each hidden character is replaced by a marker
 * character, followed by its index in this string.
 */
const HIDDEN = '${}';
const LITERAL_DOLLAR = asLiteral('$');
const SINGLE_QUOTED = /^[ \t]*(?:export[ \t]+)?[\w.-]+[ \t]*[=:][ \t]*'[^']*'/gm;
const CUT_BY_COMMENT = /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*=(?:[ \t]*[^\s'"`#][^\s#]*)?#/gm;
const DOLLAR = /\\\$|\$(?:\{([\w.]+)(\})?|([A-Za-z_]\w*))?/g;
/**
 * Matches a default written as `${NAME:value}` or `${NAME:=value}`. dotenv-expand supports only `-` and `+` after a name, and
 * would expand these forms to an empty string.
 */
const SETTINGS_DEFAULT = /(?<!\\)(\$\{[\w.]+):(?![-+?])=?/g;
const REQUIRED = /(?<!\\)\$\{([\w.]+):?\?[^{}]*\}/g;
const UNKNOWN_REFERENCE = /(?<!\\)\$(?=\{(?![\w.]+(?:\}|:?[-+][^]*\})))/g;

export class EnvFiles {
  /** Warnings about variables whose values may not be what their author meant. A warning never quotes the value. */
  readonly notices = new Set<string>();
  readonly #templates = new Map<string, string>();

  /**
   * Reads the `.env` files that exist.
   * @throws ConfigurationError if a file cannot be read as text
   */
  constructor(files: readonly string[] = ENV_FILES) {
    // In a Python project, `.env` may be the folder of a virtual environment.
    for (const file of files.filter((each) => statSync(each, { throwIfNoEntry: false })?.isFile())) {
      const text = readSettingsFile(file).replace(SINGLE_QUOTED, asLiteral);
      for (const [name, template] of Object.entries(parse(text))) this.#templates.set(name, template);
      for (const [, name = ''] of text.matchAll(CUT_BY_COMMENT))
        this.notices.add(
          `${file}: the # in ${name} starts a comment. To keep it, put the value in single quotes.`,
        );
    }
  }

  /**
   * Returns the given environment extended by the files' variables. A given variable takes precedence, also in references such as
   * `${NAME}`.
   */
  addedTo(given: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
    const values = new Map(Object.entries(given));
    const valueOf = (name: string): string | undefined => {
      const template = this.#templates.get(name);
      if (template !== undefined && !values.has(name)) {
        // While a variable is being expanded it counts as unset, so that a self-reference such as `PORT=${PORT:-3000}` gets the
        // default.
        values.set(name, undefined);
        values.set(name, this.#expand(name, template, valueOf));
      }
      return values.get(name);
    };
    for (const name of this.#templates.keys()) valueOf(name);
    return Object.fromEntries(values);
  }

  #expand(name: string, template: string, valueOf: (name: string) => string | undefined): string {
    const processEnv: Record<string, string> = {};
    const escaped = this.#inKnownSyntax(name, template).replace(
      DOLLAR,
      (text, braced?: string, closing?: string, bare?: string) => {
        const reference = braced ?? bare;
        if (reference === undefined) return LITERAL_DOLLAR;
        const value = valueOf(reference);
        if (value !== undefined) processEnv[reference] = asLiteral(value);
        else if (bare !== undefined) return asLiteral(text);
        else if (closing !== undefined) this.notices.add(`${name} refers to ${text}, which is not set.`);
        return bare === undefined ? text : `\${${bare}}`;
      },
    );
    const { parsed } = expand({ parsed: { [name]: escaped }, processEnv });
    return (parsed?.[name] ?? '').replace(/\0(\d)/g, (_, position: string) =>
      HIDDEN.charAt(Number(position)),
    );
  }

  #inKnownSyntax(name: string, template: string): string {
    return withLiteralBraces(template)
      .replace(REQUIRED, '${$1}')
      .replace(SETTINGS_DEFAULT, '$1:-')
      .replace(UNKNOWN_REFERENCE, () => {
        this.notices.add(
          `${name} has a reference that is not supported, and stays as text. Write \${NAME} or \${NAME:-default}, or \\$ for a dollar sign.`,
        );
        return LITERAL_DOLLAR;
      });
  }
}

function asLiteral(text: string): string {
  return text.replace(/[${}]/g, (character) => `\0${HIDDEN.indexOf(character)}`);
}

/** Escapes the braces that are not part of a `${…}` reference, such as the inner pair in `${LIMITS:-{"max":5}}`. */
function withLiteralBraces(template: string): string {
  const open: string[] = [];
  return template.replace(/(?<!\\)\$\{|[{}]/g, (brace) => {
    if (brace !== '}') open.push(brace);
    return (brace === '}' ? open.pop() : brace) === '${' ? brace : asLiteral(brace);
  });
}
