/** The root component of the preview. It shows the list of files, and the file that was saved or selected last. */
import type { PreviewFile, PreviewKind, PreviewState } from '@grevy/api/preview';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '../parts/icon.js';
import { Logo } from '../parts/top-bar-parts.js';
import { switchTheme } from '../theme.js';
import { DecisionPreview } from './decision-preview.js';
import { FindingCount, Findings } from './findings.js';
import { FormFilePreview } from './form-preview.js';
import { toFile } from './address.js';
import { usePreviewState } from './preview-server.js';
import { ProcessPreview } from './process-preview.js';
import { SavedFile } from './saved-file.js';

const GROUPS: Readonly<Record<PreviewKind, string>> = { bpmn: 'Processes', form: 'Forms', dmn: 'Decisions' };

export function App() {
  const { state, isStopped } = usePreviewState();
  const hash = useHash(state);
  const files = state?.files ?? [];
  const file =
    files.find(({ path }) => toFile(path) === hash) ??
    files.find(({ path }) => path === state?.saved?.path) ??
    files[0];
  useEffect(() => void (document.title = `${file?.path ?? 'Preview'} · Grevy`), [file?.path]);
  return (
    <>
      <header class="top">
        <span class="brand">
          <Logo />
          <b>Grevy preview</b>
        </span>
        <p role="status" class={isStopped ? 'red' : 'soft'}>
          {isStopped ? 'The preview has stopped. Run grevy preview again.' : 'Save a file to see it here.'}
        </p>
        <button type="button" class="ghost square" aria-label="Light or dark" onClick={switchTheme}>
          <Icon name="theme" />
        </button>
      </header>
      <div class="preview">
        {files.length > 0 && <FileList files={files} shown={file} />}
        <main>
          {state !== undefined && file === undefined && <h1>No forms, processes or decisions yet</h1>}
          {state?.problems.map((problem) => (
            <p key={problem} class="remark">
              {problem}
            </p>
          ))}
          <Findings findings={state?.findings ?? []} />
          {file !== undefined && <h1>{file.path}</h1>}
          {file !== undefined && <FileView key={file.path} file={file} files={files} />}
        </main>
      </div>
    </>
  );
}

function FileView({ file, files }: { readonly file: PreviewFile; readonly files: readonly PreviewFile[] }) {
  if (file.kind === 'form') return <FormFilePreview file={file} />;
  return (
    <SavedFile file={file}>
      {(content) =>
        file.kind === 'bpmn' ? (
          <ProcessPreview file={file} files={files} content={content} />
        ) : (
          <DecisionPreview file={file} content={content} />
        )
      }
    </SavedFile>
  );
}

/** Returns the URL fragment, which names the shown file. When a file is saved, the fragment switches to that file. */
function useHash(state: PreviewState | undefined): string {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = () => setHash(location.hash);
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  const hasState = useRef(false);
  useLayoutEffect(() => {
    if (state?.saved !== undefined && (hasState.current || hash === '')) {
      history.replaceState(null, '', toFile(state.saved.path));
      setHash(location.hash);
    }
    hasState.current = state !== undefined;
  }, [state === undefined, state?.saved?.path, state?.saved?.stamp]);
  return hash;
}

function FileList({ files, shown }: { files: readonly PreviewFile[]; shown: PreviewFile | undefined }) {
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [shown?.path]);
  const nameOf = (path: string) => path.split(/[\\/]/).at(-1);
  const names = files.map(({ path }) => nameOf(path));
  const isAmbiguous = (path: string) => names.indexOf(nameOf(path)) !== names.lastIndexOf(nameOf(path));
  return (
    <nav ref={list} aria-label="Files">
      {Object.entries(GROUPS).map(([kind, title]) => {
        const ofKind = files.filter((file) => file.kind === kind);
        return (
          ofKind.length > 0 && (
            <section key={kind}>
              <h2>{title}</h2>
              {ofKind.map(({ path, findings }) => (
                <a key={path} href={toFile(path)} aria-current={path === shown?.path ? 'page' : undefined}>
                  <span>{isAmbiguous(path) ? path : nameOf(path)}</span>
                  <FindingCount findings={findings} />
                </a>
              ))}
            </section>
          )
        );
      })}
    </nav>
  );
}
