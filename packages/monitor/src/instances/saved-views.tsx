/** Lists of instances that somebody has named. The address holds the whole view, so the browser keeps only that. */
import { useState } from 'preact/hooks';
import { TextField } from '../dialogs/variables-field.js';
import { Dialog } from '../parts/dialog.js';
import { Icon } from '../parts/icon.js';
import { closeDialog } from '../parts/stage.js';
import { readStored, store, VIEWS_KEY } from '../sign-in/personal-storage.js';

export interface SavedView {
  readonly name: string;
  readonly address: string;
}

export function savedViews(): readonly SavedView[] {
  return readStored<readonly SavedView[]>(VIEWS_KEY) ?? [];
}

export function SavedViews() {
  const [views, setViews] = useState(savedViews);
  const [name, setName] = useState('');
  const [problem, setProblem] = useState<string>();
  const without = (removed: string) => savedViews().filter((view) => view.name !== removed);
  const keep = (changed: readonly SavedView[]) => {
    setProblem(
      store(VIEWS_KEY, changed)
        ? undefined
        : 'The view was not saved, because the browser’s storage is full.',
    );
    setViews(savedViews());
    setName('');
  };
  const save = () =>
    keep([...without(name.trim()), { name: name.trim(), address: location.pathname + location.search }]);
  return (
    <Dialog
      title="Saved views"
      subtitle="Views are saved in this browser until you sign out. To share a view, send its link."
      foot={
        <button type="button" class="primary" disabled={name.trim() === ''} onClick={save}>
          {views.some((view) => view.name === name.trim()) ? 'Replace' : 'Save'}
        </button>
      }
    >
      <ul class="saved-views">
        {views.map((view) => (
          <li key={view.name}>
            <a class="link" href={view.address} onClick={closeDialog}>
              {view.name}
            </a>
            <button
              type="button"
              class="ghost square"
              aria-label={`Delete ${view.name}`}
              onClick={() => keep(without(view.name))}
            >
              <Icon name="close" size={11} />
            </button>
          </li>
        ))}
      </ul>
      <TextField name="Save the current view as" value={name} onChange={setName} validationError={problem} />
    </Dialog>
  );
}
