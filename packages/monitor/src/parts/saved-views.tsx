/**
 * Saved views: lists that the user has stored under a name, in the monitor and in the task list. A view is fully described by its
 * URL, so the browser stores only that.
 */
import { useState } from 'preact/hooks';
import { type PersonalKey, readStored, store } from '../sign-in/personal-storage.js';
import { texts } from '../texts/texts.js';
import { Dialog } from './dialog.js';
import { Field } from './field.js';
import { Icon } from './icon.js';
import { SharedValue, useSharedValue } from './shared-value.js';
import { closeDialog } from './stage.js';

export interface SavedView {
  readonly name: string;
  readonly address: string;
}

const version = new SharedValue(0);
// Re-renders the saved views when another tab changes the browser's storage.
addEventListener('storage', () => (version.value += 1));

export function readSavedViews(storageKey: PersonalKey): readonly SavedView[] {
  return readStored<readonly SavedView[]>(storageKey) ?? [];
}

export function useSavedViews(storageKey: PersonalKey): readonly SavedView[] {
  useSharedValue(version);
  return readSavedViews(storageKey);
}

interface SavedViewsDialogProps {
  readonly storageKey: PersonalKey;
  /** The URL of the current view, which the dialog offers to save. */
  readonly address: string;
  readonly words: { readonly title: string; readonly subtitle: string; readonly saveAs: string };
}

export function SavedViewsDialog({ storageKey, address, words }: SavedViewsDialogProps) {
  const views = useSavedViews(storageKey);
  const [typed, setTyped] = useState('');
  const [renamed, setRenamed] = useState<SavedView>();
  const [isStorageFull, setStorageFull] = useState(false);
  const name = typed.trim();
  const isTaken = views.some((view) => view.name === name && view.name !== renamed?.name);

  const edit = (view: SavedView | undefined) => {
    setRenamed(view);
    setTyped(view?.name ?? '');
    document.querySelector<HTMLElement>('.sheet-body input')?.focus();
  };
  const keep = (changed: readonly SavedView[]) => {
    const isStored = store(storageKey, changed.length === 0 ? undefined : changed);
    setStorageFull(!isStored);
    version.value += 1;
    if (isStored) edit(undefined);
  };
  const without = (removed: string) => views.filter((view) => view.name !== removed);
  const submit = () =>
    keep(
      renamed === undefined
        ? [...without(name), { name, address }]
        : views.map((view) => (view.name === renamed.name ? { ...view, name } : view)),
    );

  const { savedViews } = texts;
  const hint = isStorageFull ? savedViews.storageFull : isTaken ? savedViews.nameTaken : undefined;
  const action = renamed !== undefined ? savedViews.rename : isTaken ? savedViews.replace : savedViews.save;
  return (
    <Dialog
      title={words.title}
      subtitle={words.subtitle}
      foot={
        <>
          {renamed !== undefined && (
            <button type="button" onClick={() => edit(undefined)}>
              {savedViews.cancel}
            </button>
          )}
          <button
            type="button"
            class="primary"
            disabled={name === '' || (isTaken && renamed !== undefined)}
            onClick={submit}
          >
            {action}
          </button>
        </>
      }
    >
      <Field
        label={renamed === undefined ? words.saveAs : savedViews.newName(renamed.name)}
        value={typed}
        onChange={setTyped}
        hint={hint}
      />
      <ul class="saved-views">
        {views.map((view) => (
          <li key={view.name}>
            <a class="link" href={view.address} onClick={closeDialog}>
              {view.name}
            </a>
            <button
              type="button"
              class="ghost"
              aria-label={savedViews.renameOne(view.name)}
              onClick={() => edit(view)}
            >
              {savedViews.rename}
            </button>
            <button
              type="button"
              class="ghost square"
              aria-label={savedViews.remove(view.name)}
              onClick={() => keep(without(view.name))}
            >
              <Icon name="close" size={11} />
            </button>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
