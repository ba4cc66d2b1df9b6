/** Shows JSON text with indentation and unrounded numbers, and with a link in place of each document reference. */
import { useMemo, useState } from 'preact/hooks';
import { prettyJson } from '../format/json.js';
import type { Data } from '../forms/schema.js';
import { DocumentLink } from './document-link.js';
import { previewOf, splitAtDocuments } from './document-parts.js';

const PREVIEW_LENGTH = 300;
const PREVIEW_LINES = 8;

export function JsonValue({ json }: { json: string }) {
  const parts = useMemo(() => splitAtDocuments(prettyJson(json)), [json]);
  return <span class="json">{withLinks(parts)}</span>;
}

/** The first lines of a value. "Show all" shows the rest in place, or calls `onMore` instead. */
export function JsonPreview({ json, onMore }: { json: string; onMore?: () => void }) {
  const [isWhole, setWhole] = useState(false);
  const { parts, isCut } = useMemo(() => previewOf(prettyJson(json), PREVIEW_LENGTH, PREVIEW_LINES), [json]);
  if (isWhole) return <JsonValue json={json} />;
  return (
    <span class="json">
      {withLinks(parts)}
      {isCut && (
        <>
          {' … '}
          <button type="button" class="link" onClick={onMore ?? (() => setWhole(true))}>
            Show all
          </button>
        </>
      )}
    </span>
  );
}

function withLinks(parts: readonly (string | Data)[]) {
  return parts.map((part, index) =>
    typeof part === 'string' ? (
      part
    ) : (
      <DocumentLink key={`${index} ${String(part['documentId'])}`} document={part} />
    ),
  );
}
