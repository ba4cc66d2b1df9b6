/** Describes a text that cannot be parsed as the requested temporal kind. Its `message` becomes the function call's warning. */
export type TextKind =
  | 'date'
  | 'date(-time)'
  | 'date-time'
  | 'local-date-time'
  | 'time'
  | 'local-time'
  | 'duration'
  | 'year-month-duration'
  | 'day-time-duration';

export class UnparsableText {
  constructor(
    readonly kind: TextKind,
    readonly text: string,
  ) {}

  get message(): string {
    return `Failed to parse ${this.kind} from '${this.text}'`;
  }
}
