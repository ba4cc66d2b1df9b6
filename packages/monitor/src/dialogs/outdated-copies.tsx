/** Asks the operator about each local variable that the engine cannot refresh safely (spec 13 §9.7). */
import type { OutdatedCopy as RejectedCopy } from '@grevy/protocol/correction-reason';
import { useEffect, useRef } from 'preact/hooks';
import { Rejection } from '../server/request.js';

export interface OutdatedCopy extends RejectedCopy {
  /** Undefined until the operator has chosen. Either default could lose data. */
  readonly choice?: 'refresh' | 'keep';
}

/** The copies that the rejection of a correction names; none for another error. */
export function outdatedCopiesIn(error: unknown): readonly OutdatedCopy[] {
  return error instanceof Rejection && error.reason?.kind === 'OUTDATED_COPIES' ? error.reason.copies : [];
}

interface OutdatedCopiesProps {
  readonly copies: readonly OutdatedCopy[];
  readonly onChoose: (copy: OutdatedCopy, choice: 'refresh' | 'keep') => void;
}

export function OutdatedCopies({ copies, onChoose }: OutdatedCopiesProps) {
  const fields = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    fields.current?.scrollIntoView({ block: 'nearest' });
  }, [copies.length > 0]);
  if (copies.length === 0) return null;
  return (
    <fieldset ref={fields}>
      <legend>Outdated copies</legend>
      <p class="soft" role="alert">
        Nothing was changed or retried. The step reads these local variables, which may no longer match their
        sources. Choose for each one, or edit its value below.
      </p>
      {copies.map((copy) => (
        <label class="field" key={`${copy.scopeKey} ${copy.name}`}>
          <span>Copy {copy.name}</span>
          <select
            value={copy.choice ?? ''}
            onChange={({ currentTarget }) =>
              onChoose(copy, currentTarget.value === 'refresh' ? 'refresh' : 'keep')
            }
          >
            <option value="" disabled>
              Choose…
            </option>
            {copy.isRefreshable && <option value="refresh">Compute it again</option>}
            <option value="keep">Keep its value</option>
          </select>
        </label>
      ))}
    </fieldset>
  );
}
