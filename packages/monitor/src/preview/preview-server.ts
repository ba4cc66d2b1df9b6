/** Hooks that load the list of files, their contents and decision results from the `grevy preview` server. */
import type { PreviewContent, PreviewEvaluation, PreviewFile, PreviewState } from '@grevy/api/preview';
import { messageOf } from '@grevy/protocol/message-of';
import { useEffect, useState } from 'preact/hooks';

export interface Loaded<Value> {
  /** The loaded value. During a reload, it keeps the previous value until the new one has arrived. */
  readonly value?: Value | undefined;
  readonly problem?: string;
}

export function usePreviewState(): { readonly state: PreviewState | undefined; readonly isStopped: boolean } {
  const [state, setState] = useState<PreviewState>();
  const [isStopped, setStopped] = useState(false);
  useEffect(() => {
    const events = new EventSource('/preview/events');
    events.onmessage = ({ data }: MessageEvent<string>) => setState(JSON.parse(data) as PreviewState);
    events.onopen = () => setStopped(false);
    events.onerror = () => setStopped(true);
    return () => events.close();
  }, []);
  return { state, isStopped };
}

export function useContent(file: PreviewFile): Loaded<PreviewContent | null> {
  return useResponse('content', file);
}

export function useEvaluations(file: PreviewFile, variables: string): Loaded<readonly PreviewEvaluation[]> {
  return useResponse('evaluation', file, variables);
}

function useResponse<Value>(route: string, { path, stamp }: PreviewFile, body?: string): Loaded<Value> {
  const [loaded, setLoaded] = useState<Loaded<Value>>({});
  useEffect(() => {
    const outdated = new AbortController();
    const load = async () => {
      const response = await fetch(`/preview/${route}?path=${encodeURIComponent(path)}`, {
        signal: outdated.signal,
        ...(body !== undefined && { method: 'POST', body }),
      });
      if (!response.ok) throw new Error(await response.text());
      setLoaded({ value: (await response.json()) as Value });
    };
    load().catch((error: unknown) => {
      if (!outdated.signal.aborted) setLoaded(({ value }) => ({ value, problem: messageOf(error) }));
    });
    return () => outdated.abort();
  }, [path, stamp, body]);
  return loaded;
}
