/** Runs the dry run of a request again whenever the user's typing changes the request. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { PREVIEW_DEBOUNCE_MS } from '../limits.js';
import { JsonText, jsonOf } from '../server/json-text.js';
import { post } from '../server/request.js';

export interface Outcome<Result> {
  readonly result?: Result;
  readonly error?: unknown;
}

export interface Preview<Result> {
  /** The latest outcome, which stays visible until the next one arrives. */
  readonly outcome: Outcome<Result> | undefined;
  /** Whether `outcome` belongs to the present request. */
  readonly isCurrent: boolean;
  /** Runs the dry run of the current request immediately. */
  reload(): Promise<Outcome<Result>>;
}

/**
 * Returns the dry run's outcome. A dry run costs the partition as much as a command, so it is sent only after a pause in typing.
 * @param body the request body, or undefined while there is nothing to preview
 */
export function usePreview<Result>(path: string, body: object | undefined): Preview<Result> {
  const json = body === undefined ? undefined : jsonOf(body);
  const [shown, setShown] = useState<{ readonly json: string; readonly outcome: Outcome<Result> }>();
  const latest = useRef<{ timer?: ReturnType<typeof setTimeout>; runs: number }>({ runs: 0 }).current;
  const supersede = (): number => {
    clearTimeout(latest.timer);
    return ++latest.runs;
  };
  const reload = async (): Promise<Outcome<Result>> => {
    const run = supersede();
    if (json === undefined) return {};
    const outcome = await post<Result>(`${path}/dry-run`, new JsonText(json)).then(
      (result) => ({ result }),
      (error: unknown) => ({ error }),
    );
    if (run === latest.runs) setShown({ json, outcome });
    return outcome;
  };
  useEffect(() => {
    latest.timer = setTimeout(() => void reload(), PREVIEW_DEBOUNCE_MS);
    return () => void supersede();
  }, [json]);
  return {
    outcome: json === undefined ? undefined : shown?.outcome,
    isCurrent: shown?.json === json,
    reload,
  };
}
