/** Saves a deployed version of a BPMN or DMN file. */
import { saveFile } from './save-file.js';

interface DownloadModelProps {
  readonly xml: string;
  readonly id: string;
  readonly version: number;
  readonly extension: 'bpmn' | 'dmn';
}

export function DownloadModel({ xml, id, version, extension }: DownloadModelProps) {
  const name = `${id}-v${version}.${extension}`;
  return (
    <button type="button" title={`Save ${name}`} onClick={() => saveFile(name, xml, 'application/xml')}>
      Download model
    </button>
  );
}
