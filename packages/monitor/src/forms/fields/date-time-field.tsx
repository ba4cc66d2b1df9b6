/**
 * The field for a date, a time or both. It replaces the form-js field, which turns 31 February into 3 March, rounds times and
 * clears other invalid entries.
 */
import { Datetime, Label } from '@bpmn-io/form-js-viewer';
import { useRef } from 'preact/hooks';
import { texts } from '../../texts/texts.js';
import {
  dateFormatOf,
  type DateRules,
  dateText,
  dateTimeTexts,
  localDateOf,
  patternOf,
  readDate,
  readDateTime,
  timeText,
} from '../date-entry.js';
import { FieldFrame, type FieldProps, stateOf, useEntry } from './field.js';

interface DateTimeSettings extends Omit<DateRules, 'format'> {
  readonly dateLabel?: string;
  readonly timeLabel?: string;
}

const FORMAT = dateFormatOf(navigator.language);
const [DATE, TIME] = [0, 1];
/** The default step between the suggested times. A list of every minute would be too long to use. */
const DEFAULT_INTERVAL_MINUTES = 15;

export function DateTimeField(props: FieldProps<DateTimeSettings>) {
  const { field, domId, disabled, readonly } = props;
  const { subtype = 'date', dateLabel, timeLabel, use24h, timeInterval = 1 } = field;
  const rules = { ...field, format: FORMAT };
  const entry = useEntry(props, {
    read: (entered) => readDateTime(entered, rules),
    write: (value) => dateTimeTexts(value, rules),
  });
  const required = field.validate?.required === true;
  const interval = timeInterval > 1 ? timeInterval : DEFAULT_INTERVAL_MINUTES;
  return (
    <FieldFrame {...props} errors={entry.errors}>
      <div class="fjs-vertical-group">
        {subtype !== 'time' && (
          <div class="fjs-datetime-subsection">
            <Label
              htmlFor={`${domId}-date`}
              label={dateLabel}
              collapseOnEmpty={!timeLabel}
              required={required}
            />
            <div class={`fjs-input-group ${stateOf(props)}`}>
              <input
                type="text"
                id={`${domId}-date`}
                placeholder={patternOf(FORMAT)}
                {...entry.inputProps(DATE)}
              />
              {!disabled && !readonly && (
                <Calendar
                  text={entry.texts[DATE] ?? ''}
                  rules={rules}
                  onChoose={(date) => entry.choose(DATE, date === '' ? '' : dateText(date, FORMAT))}
                />
              )}
            </div>
          </div>
        )}
        {subtype === 'datetime' && <div class="fjs-datetime-separator" />}
        {subtype !== 'date' && (
          <div class="fjs-datetime-subsection">
            <Label
              htmlFor={`${domId}-time`}
              label={timeLabel}
              collapseOnEmpty={!dateLabel}
              required={required}
            />
            <div class={`fjs-input-group ${stateOf(props)}`}>
              <input
                type="text"
                id={`${domId}-time`}
                list={`${domId}-times`}
                placeholder={use24h === true ? 'hh:mm' : 'hh:mm AM/PM'}
                {...entry.inputProps(TIME)}
              />
              <datalist id={`${domId}-times`}>
                {Array.from({ length: (24 * 60) / interval }, (_, index) => (
                  <option key={index} value={timeText(index * interval, use24h)} />
                ))}
              </datalist>
            </div>
          </div>
        )}
      </div>
    </FieldFrame>
  );
}

DateTimeField.config = Datetime.config;

interface CalendarProps {
  readonly text: string;
  readonly rules: DateRules;
  readonly onChoose: (date: string) => void;
}

/** A button that opens the browser's date picker. The native date input stays hidden, because users cannot paste into it. */
function Calendar({ text, rules, onChoose }: CalendarProps) {
  const picker = useRef<HTMLInputElement>(null);
  const now = new Date();
  const reading = readDate(text, rules, now);
  return (
    <span class="form-calendar">
      <button type="button" title={texts.form.entry.calendar} onClick={() => picker.current?.showPicker()}>
        <svg width="14" height="14" fill="none" stroke="currentColor">
          <path d="M.5 2.5h13v11H.5zM.5 5.5h13M3.5 0v3.5M10.5 0v3.5" />
        </svg>
      </button>
      <input
        ref={picker}
        type="date"
        // This detaches the hidden date input from the form. Browsers submit a single-field form on Enter only if it has no
        // second input.
        form="no-form"
        tabIndex={-1}
        aria-hidden
        min={rules.disallowPassedDates === true ? localDateOf(now) : undefined}
        value={'value' in reading ? reading.value : ''}
        onInput={({ currentTarget }) => onChoose(currentTarget.value)}
      />
    </span>
  );
}
