/**
 * An edit may state the value that it expects to replace (ADR 312). The caller knows only the masked form of that value, but the
 * engine compares the real one.
 * If the expected value matches the masked form, the real value is therefore sent to the engine instead. Otherwise the edit is
 * rejected, even if the caller has guessed the real value.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Read, variableEdits } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { CorrectionError, type GivenEdit } from '@grevy/gateway/commands/edit-variables';
import { isLongDecimal } from '@grevy/protocol';
import type { CorrectionReport } from '@grevy/protocol/correction-report';
import { PLACEHOLDER } from '@grevy/protocol/masked-placeholder';
import type { Call } from '../call.js';
import { forbidden, invalidArgument } from '../problem.js';
import { seesAllValues, shownVariables } from './shown-variables.js';

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Returns the edits with the expected values that the engine can compare.
 * @param dryRun finds the stored values. It is forced, so that no other rejection hides that a value is not the expected one.
 */
export async function editsForEngine(
  requested: Read<typeof variableEdits>,
  intent: CorrectionError['intent'],
  call: Call,
  dryRun: (edits: readonly GivenEdit[]) => Promise<CorrectionReport>,
): Promise<readonly GivenEdit[]> {
  const edits = requested.map(
    ({ path, unset, expected, value = unset === true ? undefined : expected, scopeKey }) => ({
      path,
      value,
      // An edit whose new value equals its expected value only checks that value.
      comparesOnly: expected !== undefined && value === expected,
      expected,
      scopeKey: scopeKey === undefined ? undefined : givenKey(scopeKey),
    }),
  );
  if (edits.every(({ expected }) => expected === undefined) || seesAllValues(call)) return edits;
  const report = await dryRun(edits.map((edit) => ({ ...edit, expected: undefined })));
  const variables = await shownVariables(report.variables, {}, call);
  const targets = Map.groupBy(report.edits, ({ edit }) => edit);
  return edits.map((edit, index) => {
    const { path, expected } = edit;
    if (expected === undefined) return edit;
    const stored = (targets.get(index) ?? []).map(({ part }) => {
      if (part === undefined)
        throw invalidArgument(
          `The variable of '${path}' is too large to be compared with masks. Leave out "expected"`,
        );
      const variable = variables[part.variable];
      if (variable === undefined)
        throw forbidden(`To expect a value at '${path}', you need the permission READ_PROCESS_INSTANCE.`);
      return { value: variable.before, path: part.path };
    });
    const masked = stored.find((each) => each.value.isMaskedAt(each.path));
    // The dry run has skipped this edit because of `ifMissing`, so it is unknown whether the expected value refers to a masked
    // value. The expected value is therefore dropped. Otherwise the engine might compare it with the real value, and the caller
    // could use that to guess masked values.
    if (stored.length === 0) return { ...edit, expected: undefined };
    if (masked === undefined) return edit;
    if (!stored.every((each) => looksLike(each.value.textAt(each.path), expected)))
      throw new CorrectionError(intent, 'INVALID_STATE', {
        kind: 'UNEXPECTED_VALUE',
        path,
        // If the caller has not put the placeholder into the expected value, the error explains that the value is masked.
        // Otherwise the caller already knows that, and the mismatch is in a visible part of the value.
        ...(!expected.includes(PLACEHOLDER) && { isMasked: true }),
      });
    return { ...edit, expected: masked.value.real?.at(masked.path)?.text };
  });
}

function looksLike(shown: string | undefined, expected: string): boolean {
  return shown !== undefined && isDeepStrictEqual(parseExactly(shown), parseExactly(expected));
}

/**
 * Parses JSON for a comparison in which `10.0` equals `10`, as in the engine. A number whose digits a double would lose is kept
 * as text.
 */
function parseExactly(json: string): unknown {
  return JSON.parse(
    json.replace(STRING_OR_NUMBER, (literal) => {
      if (literal.startsWith('"')) return literal;
      const isLong = /^-?\d+$/.test(literal) ? String(Number(literal)) !== literal : isLongDecimal(literal);
      return isLong ? `{"digits":"${literal}"}` : literal;
    }),
  );
}
