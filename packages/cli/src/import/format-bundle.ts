/** Formats the origin and the contents of a bundle. */
import type { BundleDescription, SourceSummary } from '@grevy/import';
import { counted } from '../terminal/counted.js';

const SOURCES: Readonly<Record<SourceSummary['reader'], string>> = {
  'state-dump': 'a state dump',
  records: 'exported records',
  rest: 'the REST API',
  grevy: 'a Grevy server',
  other: 'another reader',
};

export function formatBundle({ createdAt, source, counts }: BundleDescription): string {
  const version = source.version === '' ? '' : ` of version ${source.version}`;
  const further = [
    [counts.messages, 'message'],
    [counts.identity, 'identity entry', 'identity entries'],
    [counts.clusterVariables, 'cluster variable'],
    [counts.globalListeners, 'global listener'],
    [counts.documents, 'document'],
  ] as const;
  const contents = [
    counted(counts.hierarchies, 'root instance'),
    counted(counts.resources, 'resource'),
    ...further.filter(([count]) => count > 0).map(([count, one, many]) => counted(count, one, many)),
  ];
  return (
    `Source:   ${SOURCES[source.reader]}${version} with ${counted(source.partitions.length, 'partition')}, read at ${createdAt}\n` +
    `Contents: ${contents.join(', ')}`
  );
}
