/** Shows how many elements, sequence flows, condition outcomes and decision rules the tests have covered. */
import type { CoveredPart, PartKind } from '@grevy/testing/coverage';

const WORDS: Readonly<Record<PartKind, string>> = {
  element: 'elements',
  flow: 'sequence flows',
  condition: 'outcomes of conditions',
  rule: 'decision rules',
};

export function Shares({ parts }: { readonly parts: readonly CoveredPart[] }) {
  const shares = Object.entries(WORDS).flatMap(([kind, words]) => {
    const ofKind = parts.filter((part) => part.kind === kind);
    const passed = ofKind.filter(({ passes }) => passes > 0).length;
    return ofKind.length === 0 ? [] : [{ words, passed, all: ofKind.length }];
  });
  return (
    <ul class="shares">
      {shares.map(({ words, passed, all }) => (
        <li key={words} class={passed === all ? 'whole' : 'part'}>
          <b>
            {passed} of {all}
          </b>{' '}
          {words}
        </li>
      ))}
    </ul>
  );
}
