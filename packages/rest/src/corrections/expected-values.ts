/**
 * Translates the expected values of edits for the engine, which compares unmasked values. If an expected value matches the masked
 * form of the stored value, the stored value is sent instead. Otherwise the edit is rejected, even if it guessed the real value
 * (ADR 312).
 */
import { isDeepStrictEqual } from 'node:util';
import type { Read, variableEdits } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { CorrectionError, type GivenEdit } from '@grevy/gateway/commands/edit-variables';
import { isLongDecimal } from '@grevy/protocol';
import type { CorrectionReport } from '@grevy/protocol/correction-report';
import { groupBy } from '@grevy/protocol/group-by';
import { PLACEHOLDER } from '@grevy/protocol/masked-placeholder';
import type { Call } from '../call.js';
import { forbidden, invalidArgument } from '../problem.js';
import { seesAllValues, shownVariables } from './shown-variables.js';

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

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
      // An edit that sets the value which it expects is only a comparison. Clients send comparisons in that form, because a 1.6
      // server cannot check a value without setting one.
      comparesOnly: expected !== undefined && value === expected,
      expected,
      scopeKey: scopeKey === undefined ? undefined : givenKey(scopeKey),
    }),
  );
  if (edits.every(({ expected }) => expected === undefined) || seesAllValues(call)) return edits;
  const report = await dryRun(edits.map((edit) => ({ ...edit, expected: undefined })));
  const variables = await shownVariables(report.variables, {}, call);
  const targets = groupBy(report.edits, ({ edit }) => edit);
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
    // This edit was skipped because of `ifMissing`, so its expected value is dropped. That value is unchecked and may be a guess
    // at a masked value, which the engine must not compare if the edit applies after all.
    if (stored.length === 0) return { ...edit, expected: undefined };
    if (masked === undefined) return edit;
    if (!stored.every((each) => looksLike(each.value.textAt(each.path), expected)))
      throw new CorrectionError(intent, 'INVALID_STATE', {
        kind: 'UNEXPECTED_VALUE',
        path,
        // The error says that the value is masked only if the caller has not expected the placeholder. If the caller has, the
        // mismatch is in another part of the value.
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
