/** The version tags of decisions and forms, which older releases do not store (spec 30 §6.3). */
import { UpgradeNotFinishedError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';

/**
 * Whether deploying the same decision or form again must create a new version in order to store its version tag. That is so if
 * the stored version lacks the tag that the file has, and all brokers are new enough to store tags.
 */
export function lacksVersionTag({ state }: Processing, stored: string, ofFile: string): boolean {
  return stored !== ofFile && state.featureLevel.has('ENGINE_OF_8_9');
}

/** Throws `UpgradeNotFinishedError` if the file has a version tag that an older broker could not store. */
export function checkVersionTag({ state }: Processing, resourceName: string, versionTag: string): void {
  if (versionTag === '' || state.featureLevel.has('ENGINE_OF_8_9')) return;
  throw new UpgradeNotFinishedError(`'${resourceName}', which has a version tag,`);
}
