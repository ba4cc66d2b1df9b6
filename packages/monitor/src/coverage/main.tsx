/**
 * The HTML report of `grevy coverage`, which shows every model with its test coverage. It is a single file that contains its
 * script, style and data, and needs no server (scripts/build/bundle-report-pages.mjs).
 */
import type { CoveredFile } from '@grevy/testing/coverage';
import { render } from 'preact';
import { followSystemTheme } from '../style/system-theme.js';
import { CoveredDecisions } from './covered-decisions.js';
import { CoveredProcess } from './covered-process.js';
import { Shares } from './shares.js';

followSystemTheme();

function Page({ files }: { readonly files: readonly CoveredFile[] }) {
  return (
    <main>
      <header>
        <h1>Coverage of processes</h1>
        <Shares parts={files.flatMap(({ parts }) => parts)} />
      </header>
      {files.map((file) => (
        <article key={file.name}>
          <h2>{file.name}</h2>
          <Shares parts={file.parts} />
          {file.language === 'dmn' ? <CoveredDecisions file={file} /> : <CoveredProcess file={file} />}
        </article>
      ))}
    </main>
  );
}

const place = document.getElementById('app');
const data = document.getElementById('report')?.textContent ?? '[]';
if (place !== null) render(<Page files={JSON.parse(data) as readonly CoveredFile[]} />, place);
