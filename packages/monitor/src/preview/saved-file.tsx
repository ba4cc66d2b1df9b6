/** Shows the errors and warnings of a file, and below them the last version of the file that could be displayed. */
import type { PreviewContent, PreviewFile } from '@grevy/api/preview';
import type { ComponentChildren } from 'preact';
import { Findings } from './findings.js';
import { useContent } from './preview-server.js';

interface SavedFileProps {
  readonly file: PreviewFile;
  readonly children: (content: PreviewContent) => ComponentChildren;
}

export function SavedFile({ file, children }: SavedFileProps) {
  const { value: content, problem } = useContent(file);
  return (
    <>
      <div class="saved-state" role="status">
        <Findings findings={file.findings} path={file.path} />
        {problem !== undefined && <p class="remark red">{problem}</p>}
        {file.isBroken && content !== undefined && (
          <p class="remark">
            {content === null
              ? 'This file cannot be shown until it is corrected.'
              : 'This file cannot be shown as it is now. Below is the last version that could be shown.'}
          </p>
        )}
      </div>
      {content !== undefined && content !== null && children(content)}
    </>
  );
}
