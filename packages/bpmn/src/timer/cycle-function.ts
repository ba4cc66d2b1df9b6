/**
 * Zeebe's FEEL function `cycle`, which builds the text of a repeating interval (spec 14 §11). `cycle(duration("PT1H"))` gives
 * "R/PT1H", and `cycle(3, duration("PT1H"))` gives "R3/PT1H". A count of null repeats forever.
 */
import {
  DaysTimeDuration,
  FeelError,
  feelString,
  YearsMonthsDuration,
  type FeelFunctionDefinition,
  type FeelValue,
} from '@grevy/feel';

/** The overloads of `cycle`, to be registered in `FeelRuntime.functions`. */
export const CYCLE_FUNCTION: readonly FeelFunctionDefinition[] = [
  {
    parameters: ['interval'],
    invoke: ([interval = null]) =>
      isDuration(interval)
        ? `R/${interval.isoText()}`
        : new FeelError(
            `cycle function expected an interval (duration) parameter, but found '${textOf(interval)}'`,
          ),
  },
  {
    parameters: ['repetitions', 'interval'],
    invoke: ([repetitions = null, interval = null]) => {
      const isCount = repetitions === null || typeof repetitions === 'number';
      if (isCount && isDuration(interval)) return `R${repetitions ?? ''}/${interval.isoText()}`;
      return new FeelError(
        `cycle function expected a repetitions (number) and an interval (duration) parameter, but found '${textOf(repetitions)}' and '${textOf(interval)}'`,
      );
    },
  },
];

function isDuration(value: FeelValue): value is DaysTimeDuration | YearsMonthsDuration {
  return value instanceof DaysTimeDuration || value instanceof YearsMonthsDuration;
}

function textOf(value: FeelValue): string {
  return feelString(value) ?? 'null';
}
