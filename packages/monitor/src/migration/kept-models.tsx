/** The forms and called instances that a migration would keep, with the offer to replace each form. */
import type { KeptModel } from '@grevy/api';
import { formatKeptModel } from '@grevy/api/changed-event-words';
import { counted } from '../format/numbers.js';

interface KeptModelsProps {
  /** The dry run no longer lists the forms that are replaced. */
  readonly models: readonly KeptModel[];
  readonly replacedIds: readonly string[];
  readonly onChange: (replacedIds: readonly string[]) => void;
}

export function KeptModels({ models, replacedIds, onChange }: KeptModelsProps) {
  if (models.length === 0 && replacedIds.length === 0) return null;
  const isOwnForm = ({ kind, calledProcessId }: KeptModel) => kind === 'form' && calledProcessId === null;
  const ids = [
    ...new Set([...replacedIds, ...models.filter(isOwnForm).map(({ elementId }) => elementId)]),
  ].sort();
  const toggle = (id: string, isOn: boolean) =>
    onChange(isOn ? [...replacedIds, id] : replacedIds.filter((each) => each !== id));
  return (
    <div class="error-box changed-event" role="group" aria-label="Open forms and called instances">
      {models.map((model) => (
        <p key={formatKeptModel(model)}>
          {counted(model.count, 'instance')}: {formatKeptModel(model)}
          {!isOwnForm(model) && model.misfits.length > 0 && ' Migrate the called instances too.'}
        </p>
      ))}
      {ids.map((id) => (
        <label key={id} class="check">
          <input
            type="checkbox"
            checked={replacedIds.includes(id)}
            onChange={({ currentTarget }) => toggle(id, currentTarget.checked)}
          />
          Replace the form of '{id}'
        </label>
      ))}
    </div>
  );
}
