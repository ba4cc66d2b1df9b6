// A program as somebody has written it with @grevy/feel of the released commit: each export, with its arguments and types of
// then. It is only added to: a line that has to change here is a broken promise.
import * as feel from '@grevy/feel';
import type {
  Budget,
  CompileResult,
  Evaluation,
  FeelFunctionDefinition,
  FeelList,
  FeelNumber,
  FeelRuntime,
  FeelValue,
  FunctionTable,
  Json,
  JsonResult,
  Lookup,
  ParseFailure,
  ReadOptions,
  ResultType,
  Temporal,
  Warning,
  WarningType,
  ZoneOrOffset,
} from '@grevy/feel';
import { expect, it } from 'vitest';

const budget: Budget = { steps: 1_000_000, callDepth: 0 };
const twice: FeelFunctionDefinition = {
  parameters: ['x'],
  varArgs: false,
  invoke: (args) => {
    const [x] = args;
    return feel.isNumber(x) ? feel.add(x, x) : new feel.FeelError('no number');
  },
};
const functions: FunctionTable = new Map([['twice', [twice]]]);
const runtime: FeelRuntime = { nowMs: 1_700_000_000_000, zone: 'UTC', random: () => 0.5, budget, functions };

function valueOf(text: string, variables: Readonly<Record<string, FeelValue>> = {}): FeelValue {
  const compiled: CompileResult = feel.compile(text);
  if (!compiled.ok) throw new Error(compiled.failure.message);
  const expression: feel.FeelExpression = compiled.expression;
  const lookup: Lookup = (name) => variables[name];
  const evaluation: Evaluation = expression.evaluate(lookup, runtime);
  if (!evaluation.ok) throw new Error(evaluation.failure);
  return evaluation.value;
}

it('evaluates expressions', () => {
  expect(valueOf('twice(a) + 1', { a: 20.5 })).toBe(42);
  const compiled = feel.compile('a + b');
  expect(compiled.ok && compiled.expression.text).toBe('a + b');
  expect(compiled.ok && compiled.expression.freeNames).toEqual(['a', 'b']);
  const broken = feel.compile('1 +');
  const failure: ParseFailure | undefined = broken.ok ? undefined : broken.failure;
  expect(failure?.message).toBeTypeOf('string');
  expect(failure?.position).toBeTypeOf('number');
  expect(feel.BUILTINS.length).toBeGreaterThan(50);
});

it('evaluates unary tests', () => {
  const compiled: CompileResult<feel.FeelUnaryTests> = feel.compileUnaryTests('> 3, "x"');
  const evaluation = compiled.ok ? compiled.expression.evaluate(() => undefined, runtime, 4) : undefined;
  expect(evaluation?.ok === true && evaluation.value).toBe(true);
});

it('warns, and ends at its limits', () => {
  const compiled = feel.compile('missing');
  const evaluation = compiled.ok ? compiled.expression.evaluate(() => undefined, runtime) : undefined;
  const warnings: readonly Warning[] = evaluation?.warnings ?? [];
  const type: WarningType | undefined = warnings[0]?.type;
  expect(type).toBe('NO_VARIABLE_FOUND');
  expect(() => feel.deeper(1_000_000)).toThrow(feel.LimitExceeded);
});

it('reads and writes JSON', () => {
  const options: ReadOptions = { contextIdentity: 'content' };
  const value = feel.fromJson('{"a":[1,9007199254740993],"b":null}', options);
  const written: JsonResult = feel.toJson(value);
  expect(written).toEqual({ ok: true, json: '{"a":[1,9007199254740993],"b":null}' });
  const fact: Json = feel.encodeFact(1);
  expect(fact).toEqual({ number: '1' });
});

it('has values', () => {
  const context: feel.FeelContext = feel.contextOf([['a', 1]]);
  expect(context.get('a')).toBe(1);
  expect(context.size).toBe(1);
  expect(context.keys()).toEqual(['a']);
  expect([...context.entries()]).toEqual([['a', 1]]);
  expect(new feel.MapContext(new Map([['b', true]]), 'itself')).toBeInstanceOf(feel.FeelContext);
  const list: FeelList = [1, 'x'];
  expect(feel.isList(list)).toBe(true);
  expect(feel.same(context, feel.contextOf([['a', 1]]))).toBe(true);
  const type: ResultType = feel.resultType(context);
  expect(type).toBe('OBJECT');
  expect(feel.feelString(list)).toBe('[1, "x"]');
  expect(feel.quotedText('x')).toBe('"x"');
  expect(feel.textOf('x')).toBeTypeOf('string');
  expect(feel.deeper(1)).toBe(2);
  expect(new feel.FeelError('why').message).toBe('why');
  expect(new feel.FeelFunction(twice).parameters).toEqual(['x']);
  const range = new feel.FeelRange({ value: 1, closed: true }, { value: 2, closed: false });
  expect(range.end.closed).toBe(false);
});

it('has numbers', () => {
  const large: FeelNumber | undefined = feel.parseNumber('9007199254740993');
  if (large === undefined) throw new Error('no number');
  expect(feel.toInt64(large)).toBe(9007199254740993n);
  expect(feel.toInt32(7)).toBe(7);
  expect(feel.toDouble(large)).toBe(9007199254740992);
  expect(feel.compareNumbers(large, 1)).toBeGreaterThan(0);
  expect(feel.toInt64(feel.add(large, 1))).toBe(9007199254740994n);
});

it('has dates, times and durations', () => {
  const zone: ZoneOrOffset | undefined = feel.parseZone('Europe/Berlin', 'any');
  const date = feel.FeelDate.of(2024, 2, 29);
  const time = feel.FeelLocalTime.of(12, 30, 15);
  if (zone === undefined || date === undefined || time === undefined) throw new Error('none');
  expect([date.year, date.month, date.day, date.weekday]).toEqual([2024, 2, 29, 4]);
  expect(date.plusMonths(12).isoText()).toBe('2025-02-28');
  const local = feel.FeelLocalDateTime.of(date, time);
  const zoned = feel.FeelDateTime.ofLocal(local, zone);
  expect(zoned.epochMs).toBe(Date.UTC(2024, 1, 29, 11, 30, 15));
  expect(feel.FeelDateTime.ofEpochMs(zoned.epochMs, zone).equals(zoned)).toBe(true);
  expect(feel.FeelTime.of(time, 3_600).isoText()).toBe('12:30:15+01:00');
  expect(zoned.plus(feel.DaysTimeDuration.ofSeconds(60)).local.time.minute).toBe(31);
  expect(feel.YearsMonthsDuration.ofParts(1, 2).totalMonths).toBe(14);
  const duration = feel.parseDuration('P1DT2H');
  expect(duration instanceof feel.DaysTimeDuration && duration.wholeMilliseconds()).toBe(93_600_000n);
  expect(feel.parseDateTime('2024-02-29T12:30:15')).toBeInstanceOf(feel.FeelLocalDateTime);
  const temporal: Temporal = date;
  expect(feel.isTemporal(temporal)).toBe(true);
});
