/** Drafts are the entries that people have not submitted yet. They are kept in the browser, for each person and form (ADR 139). */
import type { UserTask } from '@grevy/api';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { isInvalidEntry } from '../forms/form-values.js';
import type { Draft } from '../forms/form-viewer.js';
import { isData, valueAt } from '../forms/schema.js';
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
  /** Whether another tab has changed the draft since this form opened. */
  readonly isShared: boolean;
  readonly save: (draft: Draft) => void;
  /** Removes the draft after its form was submitted. */
  readonly remove: () => void;
  readonly discard: () => void;
}

const keyOf = (...parts: readonly string[]) => `${DRAFT_PREFIX}${JSON.stringify(parts)}` as const;

export const formIdOf = ({ userTaskKey, creationDate }: UserTask) => `${userTaskKey} ${creationDate}`;

export function hasDraft(username: string, task: UserTask): boolean {
  return readStored(keyOf(username, formIdOf(task))) !== undefined;
}

/**
 * Loads and saves a user's draft of one form.
 * @param formId identifies the form uniquely, even among the forms of an earlier server at the same URL
 */
export function useDraft(username: string, formId: string): DraftState {
  const key = keyOf(username, formId);
  const [generation, setGeneration] = useState(0);
  const [status, setStatus] = useState<DraftState['status']>('untouched');
  const restored = useMemo(() => readStored<StoredDraft>(key), [key, generation]);
  const own = useMemo(() => ({ data: restored?.data }), [restored, generation]);
  const [isShared, setShared] = useState(false);
  useEffect(() => {
    const note = (event: StorageEvent) => event.key === key && setShared(event.newValue !== null);
    addEventListener('storage', note);
    return () => removeEventListener('storage', note);
  }, [key]);
  const remove = () => void store(key, undefined);
  return {
    restored,
    generation,
    status,
    isShared,
    save: (draft) => {
      const data = withChanges(readStored<StoredDraft>(key)?.data ?? own.data, own.data, draft.data);
      const isStored = store(key, { ...draft, data, savedMs: Date.now() });
      if (isStored) own.data = draft.data;
      setStatus(isStored ? 'saved' : 'unsaved');
    },
    remove,
    discard: () => {
      remove();
      setStatus('untouched');
      setShared(false);
      setGeneration(generation + 1);
    },
  };
}

/** Applies the changes from `before` to `after` to the stored entries, so that the fields of another tab stay. */
function withChanges(stored: unknown, before: unknown, after: unknown): unknown {
  if (JSON.stringify(before) === JSON.stringify(after)) return stored ?? after;
  if (!isData(stored) || !isData(after) || isInvalidEntry(stored) || isInvalidEntry(after)) return after;
  const names = Object.keys({ ...stored, ...after });
  return Object.fromEntries(
    names.map((name) => [name, withChanges(stored[name], valueAt(before, [name]), after[name])]),
  );
}

/**
 * Stores the idempotency key of an unconfirmed process start. Like a draft, the key survives a reload, and it is removed together
 * with the drafts.
 */
export function usePendingKey(username: string, formId: string): PendingKey {
  const name = keyOf(username, formId, 'pending key');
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
