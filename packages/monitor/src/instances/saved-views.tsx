/** Saved views of the instance list: filters that the user has stored under a name. */
import { readSavedViews, type SavedView, SavedViewsDialog } from '../parts/saved-views.js';
import { VIEWS_KEY } from '../sign-in/personal-storage.js';

const WORDS = {
  title: 'Saved views',
  subtitle: 'Views are saved in this browser until you sign out. To share a view, send its link.',
  saveAs: 'Save the current view as',
};

export function savedViews(): readonly SavedView[] {
  return readSavedViews(VIEWS_KEY);
}

export function SavedViews() {
  return (
    <SavedViewsDialog storageKey={VIEWS_KEY} address={location.pathname + location.search} words={WORDS} />
  );
}
