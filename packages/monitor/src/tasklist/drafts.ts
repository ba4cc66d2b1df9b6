/** Drafts are the entries that people have not submitted yet. They are kept in the browser, for each person and form (ADR 139). */
import { useMemo, useState } from 'preact/hooks';
import type { Draft } from '../forms/form-viewer.js';
import type { PendingKey } from '../server/start-attempts.js';
import { DRAFT_PREFIX, draftKeys, readStored, store } from '../sign-in/personal-storage.js';

const KEPT_MS = 30 * 24 * 3_600_000;

interface StoredDraft extends Draft {
  readonly savedMs: number;
}

export interface DraftState {
  /** The draft with which the form opens. */
  readonly restored: Draft | undefined;
  /** A counter that increases when the draft is discarded, so that the form reopens. */
  readonly generation: number;
  readonly status: 'untouched' | 'saved' | 'unsaved';
  readonly save: (draft: Draft) => void;
  /** Removes the draft after its form was submitted. */
  readonly remove: () => void;
  readonly discard: () => void;
}

/**
 * Loads and saves a user's draft of one form.
 * @param formId identifies the form uniquely, even among the forms of an earlier server at the same URL
 */
export function useDraft(username: string, formId: string): DraftState {
  const key = `${DRAFT_PREFIX}${JSON.stringify([username, formId])}` as const;
  const [generation, setGeneration] = useState(0);
  const [status, setStatus] = useState<DraftState['status']>('untouched');
  const restored = useMemo(() => readStored<StoredDraft>(key), [key, generation]);
  const remove = () => void store(key, undefined);
  return {
    restored,
    generation,
    status,
    save: (draft) => setStatus(store(key, { ...draft, savedMs: Date.now() }) ? 'saved' : 'unsaved'),
    remove,
    discard: () => {
      remove();
      setStatus('untouched');
      setGeneration(generation + 1);
    },
  };
}

/**
 * Stores the idempotency key of an unconfirmed process start. Like a draft, the key survives a reload, and it is removed together
 * with the drafts.
 */
export function usePendingKey(username: string, formId: string): PendingKey {
  const name = `${DRAFT_PREFIX}${JSON.stringify([username, formId, 'pending key'])}` as const;
  return useMemo(() => {
    let key = readStored<{ readonly key: string }>(name)?.key;
    return {
      get current() {
        return key;
      },
      set current(next) {
        key = next;
        store(name, next === undefined ? undefined : { key, savedMs: Date.now() });
      },
    };
  }, [name]);
}

/**
 * Removes drafts that are older than `KEPT_MS`. Otherwise, drafts of tasks that other users have completed would fill the
 * storage.
 */
export function removeOldDrafts(): void {
  for (const key of draftKeys()) {
    if ((readStored<StoredDraft>(key)?.savedMs ?? 0) < Date.now() - KEPT_MS) store(key, undefined);
  }
}
