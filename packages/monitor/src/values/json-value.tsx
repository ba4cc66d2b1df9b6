/** A JSON text with its numbers as they are written, and with a link in place of each reference to a document. */
import { useMemo } from 'preact/hooks';
import type { Data } from '../forms/schema.js';
import { DocumentLink } from './document-link.js';
import { splitAtDocuments } from './document-parts.js';

export function JsonValue({ json }: { json: string }) {
  return <JsonParts parts={useMemo(() => splitAtDocuments(json), [json])} />;
}

export function JsonParts({ parts }: { parts: readonly (string | Data)[] }) {
  return (
    <>
      {parts.map((part, index) =>
        typeof part === 'string' ? (
          part
        ) : (
          <DocumentLink key={`${index} ${String(part['documentId'])}`} document={part} />
        ),
      )}
    </>
  );
}
