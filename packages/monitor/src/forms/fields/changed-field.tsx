/** The mark around a field that somebody else has changed. If the person's entry covers the new value, the mark offers that value. */
import { type FeelValue, isNumber } from '@grevy/feel';
import { contentKey, type FilledField, isEmpty, itemsOf, Masked, writeValue } from '@grevy/forms';
import type { ComponentChild } from 'preact';
import { texts } from '../../texts/texts.js';
import { fileNameOf, isDocument } from '../documents.js';
import { drawnValueOf, hasOptions } from '../drawn-values.js';
import { localNumberText } from '../number-entry.js';

interface ChangedFieldProps {
  readonly field: FilledField;
  /** Replaces the person's entry by the new value. It is undefined while the field is read-only. */
  readonly onAccept: (() => void) | undefined;
  readonly children: ComponentChild;
}

export function ChangedField({ field, onAccept, children }: ChangedFieldProps) {
  const { change, opened } = field;
  const { changed } = texts.form;
  const isCovered = change !== undefined && writeValue(change) !== writeValue(opened.shown);
  return (
    <div class="form-changed">
      {children}
      <p role="note">
        <span>{isCovered ? changed.covered(formatValue(opened.shown, field)) : changed.field}</span>
        {isCovered && onAccept !== undefined && (
          <button type="button" onClick={onAccept}>
            {changed.accept}
          </button>
        )}
      </p>
    </div>
  );
}

function formatValue(value: FeelValue, field: FilledField): string {
  const { instance } = field;
  if (value instanceof Masked) return texts.task.hidden;
  if (isEmpty(value)) return '–';
  const option = hasOptions(field)
    ? instance.options()?.get(contentKey(value, instance.feel.budget))
    : undefined;
  if (option?.label !== undefined) return option.label;
  if (typeof value === 'string') return value;
  if (typeof value === 'boolean') return value ? texts.task.yes : texts.task.no;
  if (isNumber(value)) return localNumberText(writeValue(value));
  const drawn = drawnValueOf(value);
  if (isDocument(drawn)) return fileNameOf(drawn);
  return (
    itemsOf(value)
      ?.map((item) => formatValue(item, field))
      .join(', ') ?? writeValue(value)
  );
}
