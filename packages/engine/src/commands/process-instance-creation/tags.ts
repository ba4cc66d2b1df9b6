/** Validates the tags of a new process instance (spec 30 §7.1). */
import { MAX_TAG_CHARACTERS, MAX_TAGS } from '../../limits.js';

const TAG = /^[A-Za-z][A-Za-z0-9_\-:.]*$/;

/**
 * Returns the reason why the tags are invalid, if they are.
 * @param tags the tags, without duplicates
 */
export function tagViolation(tags: readonly string[]): string | undefined {
  if (tags.length > MAX_TAGS) return `Expected at most ${MAX_TAGS} different tags, but got ${tags.length}`;
  for (const tag of tags) {
    if (tag.length > MAX_TAG_CHARACTERS) {
      return `Expected a tag to have at most ${MAX_TAG_CHARACTERS} characters, but one has ${tag.length}`;
    }
    if (!TAG.test(tag)) {
      return (
        `Expected the tag '${tag}' to start with a letter (a-z, A-Z) and to contain only such letters, ` +
        `digits, '_', '-', ':' and '.'`
      );
    }
  }
  return undefined;
}

export function distinctTags(tags: readonly string[]): readonly string[] {
  return tags.length < 2 ? tags : [...new Set(tags)];
}
