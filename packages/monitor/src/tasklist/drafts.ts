/**
 * Drafts are the entries that people have not submitted yet. They are kept in the browser, for each person and form (ADR 139). A
 * draft belongs to the tab that has saved it last, and the form is read-only in the other tabs.
 */
import type { UserTask } from '@grevy/api';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Draft } from '../forms/form-viewer.js';
import type { PendingKey } from '../server/start-attempts.js';
import { DRAFT_PREFIX, draftKeys, LAST_OPENED_KEY, readStored, store } from '../sign-in/personal-storage.js';

const KEPT_MS = 30 * 24 * 3_600_000;

interface StoredDraft extends Draft {
  readonly savedMs: number;
}

export interface DraftState {
  /** The stored draft, if the form opens with one. */
  readonly restored: Draft | undefined;
  /** The stored draft, or else an empty one that says what this tab has shown before a reload. */
  readonly opening: Draft | undefined;
  /** A counter that increases when the form has to open again. */
  readonly generation: number;
  readonly status: 'untouched' | 'saved' | 'unsaved';
  /** Whether another tab has saved the draft since this form opened. */
  readonly isTakenOver: boolean;
  /** Records what the form shows when it opens, so that the next opening can mark what has changed. */
  readonly noteOpened: (draft: Draft) => void;
  readonly save: (draft: Draft) => void;
  /** Removes the draft after its form was submitted. */
  readonly remove: () => void;
  /** Opens the form again with the draft that another tab has saved. */
  readonly takeBack: () => void;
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
  const opening = useMemo(() => restored ?? lastOpened(key), [key, generation]);
  const own = useMemo(() => ({ json: JSON.stringify(restored) }), [restored, generation]);
  const [isTakenOver, setTakenOver] = useState(false);
  /** Reads the storage, because a tab that the browser has frozen gets no event about a change. */
  const isOwn = () => {
    const stored = readStored<StoredDraft>(key);
    return stored === undefined || JSON.stringify(stored) === own.json;
  };
  useEffect(() => {
    const check = () => isOwn() || setTakenOver(true);
    const listening = new AbortController();
    for (const type of ['storage', 'pageshow']) addEventListener(type, check, { signal: listening.signal });
    check();
    return () => listening.abort();
  }, [own]);
  const save = (draft: Draft) => {
    if (!isOwn()) return setTakenOver(true);
    const saved = { ...draft, savedMs: Date.now() };
    const isStored = store(key, saved);
    if (isStored) own.json = JSON.stringify(saved);
    setLastOpened(null);
    setStatus(isStored ? 'saved' : 'unsaved');
  };
  const reopen = () => {
    setStatus('untouched');
    setTakenOver(false);
    setGeneration(generation + 1);
  };
  return {
    restored,
    opening,
    generation,
    status,
    isTakenOver,
    noteOpened: (draft) => {
      const stored = readStored<StoredDraft>(key);
      const contentOf = ({ data, fingerprints }: Draft) => JSON.stringify([data, fingerprints]);
      if (stored === undefined) setLastOpened({ key, draft });
      // An unchanged draft is not saved, so that a mere look at the form does not take it from another tab.
      else if (contentOf(stored) !== contentOf(draft)) save(draft);
    },
    save,
    remove: () => {
      if (isOwn()) store(key, undefined);
    },
    takeBack: reopen,
    discard: () => {
      store(key, undefined);
      reopen();
    },
  };
}

interface LastOpened {
  readonly key: string;
  /** A draft without entries. */
  readonly draft: Draft;
}

function lastOpened(key: string): Draft | undefined {
  const last = JSON.parse(sessionStorage.getItem(LAST_OPENED_KEY) ?? 'null') as LastOpened | null;
  return last?.key === key ? last.draft : undefined;
}

function setLastOpened(last: LastOpened | null): void {
  try {
    sessionStorage.setItem(LAST_OPENED_KEY, JSON.stringify(last));
  } catch {
    // The storage is full, so the form opens after a reload as if for the first time.
  }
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
