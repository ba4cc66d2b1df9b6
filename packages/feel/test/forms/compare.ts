// Evaluates one text in the dialect and in feelin 6, the FEEL of form-js 2.0. The process has to run in UTC at `NOW_MS`.
import { isDeepStrictEqual } from 'node:util';
import { evaluate, SyntaxError as FeelinSyntaxError, unaryTest } from '@bpmn-io/feelin';
import { compileFormExpression, compileFormUnaryTests, formValueToJson } from '../../src/forms/index.js';
import { fromJson, type Lookup, type Temporal } from '../../src/index.js';

export const NOW_MS = Date.UTC(2027, 3, 1, 13, 14, 15);
export const SYNTAX_ERROR = '<syntax error>';

export interface Case {
  readonly text: string;
  readonly variables: Readonly<Record<string, unknown>>;
  /** Whether the text is evaluated as "hide if" is. */
  readonly isCondition: boolean;
}

export interface Difference extends Case {
  readonly grevy: unknown;
  readonly feelin: unknown;
}

/** Dates and times are compared as instants, durations by their length, and numbers to 12 digits. */
export function differenceOf(example: Case): Difference | undefined {
  const [grevy, feelin] = [inGrevy(example), inFeelin(example)];
  return isDeepStrictEqual(grevy, feelin) ? undefined : { ...example, grevy, feelin };
}

function inGrevy({ text, variables, isCondition }: Case): unknown {
  const compiled = isCondition ? compileFormUnaryTests(text) : compileFormExpression(text);
  if (!compiled.ok) return SYNTAX_ERROR;
  const lookup: Lookup = (name) =>
    Object.hasOwn(variables, name) ? fromJson(JSON.stringify(variables[name])) : undefined;
  const result = compiled.expression.evaluate(lookup, { nowMs: NOW_MS, zone: 'Z', random: () => 0.5 }, null);
  const written = formValueToJson(result.ok ? result.value : null, { temporalText });
  const value = written.ok ? normalized(JSON.parse(written.json)) : null;
  return isCondition ? value === true : value;
}

/** form-js turns each exception into null. */
function inFeelin({ text, variables, isCondition }: Case): unknown {
  try {
    return isCondition ? unaryTest(text, variables).value : normalized(evaluate(text, variables).value);
  } catch (error) {
    return error instanceof FeelinSyntaxError ? SYNTAX_ERROR : isCondition ? false : null;
  }
}

/** In feelin, a date is its midnight, and a time lies on the first day of 1900. */
function temporalText(value: Temporal): string {
  switch (value.kind) {
    case 'date':
      return instant(value.epochDay * 86_400_000);
    case 'local date and time':
      return instant(value.date.epochDay * 86_400_000 + Math.floor(value.nanoOfDay / 1e6));
    case 'date and time':
      return instant(value.epochMs);
    case 'local time':
    case 'time':
      return instant(
        Date.UTC(1900, 0) +
          Math.floor(value.nanoOfDay / 1e6) -
          (value.kind === 'time' ? value.offsetSeconds * 1000 : 0),
      );
    case 'days and time duration':
      return duration(0, Number(value.nanoseconds / 1_000_000n));
    case 'years and months duration':
      return duration(value.totalMonths, 0);
  }
}

const instant = (epochMs: number): string => `<instant ${new Date(epochMs).toJSON()}>`;
const duration = (months: number, ms: number): string => `<duration ${months} months ${ms} ms>`;

interface LuxonDuration {
  readonly years: number;
  readonly months: number;
  set(parts: object): LuxonDuration;
}

function normalized(value: unknown): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? Number(value.toPrecision(12)) + 0 : null;
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value !== 'object' || value === null) return null;
  if (Array.isArray(value)) return value.map(normalized);
  if ('isLuxonDateTime' in value) return instant(Number(value));
  if ('isLuxonDuration' in value) {
    const parts = value as unknown as LuxonDuration;
    return duration(parts.years * 12 + parts.months, Number(parts.set({ years: 0, months: 0 })));
  }
  // Functions and ranges cannot be stored.
  if (Object.getPrototypeOf(value) !== Object.prototype) return null;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, normalized(item)]));
}
