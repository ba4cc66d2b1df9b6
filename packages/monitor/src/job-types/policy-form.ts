/** Converts between a job policy and the texts in its editor. An empty text leaves a field unset. */
import type { JobPolicy } from '@grevy/api';

export const LABELS = {
  maxActive: 'Max. active jobs',
  activations: 'Max. activations',
  period: 'Per period (seconds)',
  initialDelay: 'First backoff (seconds)',
  factor: 'Backoff factor',
  maxDelay: 'Max. backoff (seconds)',
  maxTimeouts: 'Max. timeouts',
} as const;

export type PolicyForm = Readonly<Record<keyof typeof LABELS, string>>;

export function formOf(policy: JobPolicy | undefined): PolicyForm {
  const text = (value: number | null | undefined, unit = 1) => (value ? String(value / unit) : '');
  return {
    maxActive: text(policy?.maxActive),
    activations: text(policy?.rate?.activations),
    period: text(policy?.rate?.periodMs, 1_000),
    initialDelay: text(policy?.backoff?.initialDelayMs, 1_000),
    factor: text(policy?.backoff?.factor),
    maxDelay: text(policy?.backoff?.maxDelayMs, 1_000),
    maxTimeouts: text(policy?.maxTimeouts),
  };
}

/**
 * Returns an error message if the entries cannot be turned into a request. The ranges of the numbers are checked by the server.
 */
export function problemOf(form: PolicyForm): string | undefined {
  const wrong = Object.values(form).find((text) => !/^(\d{1,15}(\.\d+)?)?$/.test(text));
  if (wrong !== undefined) return `‘${wrong}’ is not a number.`;
  if ((form.activations === '') !== (form.period === ''))
    return 'A rate needs both the activations and the period.';
  const lacksDelay = form.initialDelay === '' && form.factor + form.maxDelay !== '';
  return lacksDelay ? 'Enter the first backoff, or clear its factor and its maximum.' : undefined;
}

/** Converts the entries of a valid form to the fields of a request. */
export function fieldsOf(form: PolicyForm): object {
  const number = (text: string) => (text === '' ? null : Number(text));
  const ms = (seconds: string) => (seconds === '' ? null : Math.round(Number(seconds) * 1_000));
  return {
    maxActive: number(form.maxActive),
    maxTimeouts: number(form.maxTimeouts),
    ...(form.period !== '' && { rate: { activations: number(form.activations), periodMs: ms(form.period) } }),
    ...(form.initialDelay !== '' && {
      backoff: {
        initialDelayMs: ms(form.initialDelay),
        factor: number(form.factor),
        maxDelayMs: ms(form.maxDelay),
      },
    }),
  };
}
