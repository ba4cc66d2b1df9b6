/** Finds the files with timers without parsing them. */
import type { LocalFile } from '@grevy/gateway/model-check/read-models';

export function mayHaveTimers({ content }: LocalFile): boolean {
  const bytes = Buffer.from(content);
  return (
    bytes.includes('timerEventDefinition') || bytes.includes(Buffer.from('timerEventDefinition', 'utf16le'))
  );
}
