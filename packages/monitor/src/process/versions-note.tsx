/**
 * A note below the diagram when all versions are selected. It says which version is drawn, and how many tokens that version
 * cannot show.
 */
import type { ProcessDefinition } from '@grevy/api';
import { drawnIdOf, type Model } from '../diagram/model.js';
import { counted } from '../format/numbers.js';
import { type Counts, MAX_SUMMED_VERSIONS } from './counts.js';
import type { View } from './picture.js';

interface VersionsNoteProps {
  readonly drawn: ProcessDefinition;
  readonly model: Model;
  readonly counts: Counts;
  readonly view: View;
}

export function VersionsNote({ drawn, model, counts, view }: VersionsNoteProps) {
  const elsewhere = counts.elements
    .filter(
      ({ elementId }) => !model.elements.has(drawnIdOf(elementId)) && elementId !== drawn.processDefinitionId,
    )
    .reduce((sum, { active, incidents }) => sum + active + incidents, 0);
  const versions =
    counts.runningVersions.length > MAX_SUMMED_VERSIONS
      ? `the ${MAX_SUMMED_VERSIONS} latest versions with running instances`
      : 'all versions';
  const notes: Readonly<Record<View, string>> = {
    tokens: `Diagram of version ${drawn.version} with the tokens of ${versions}.`,
    heat: `Diagram of version ${drawn.version} with the numbers of all versions. Choose a version to see its own elements.`,
    flows: `Diagram and counts of version ${drawn.version}.`,
  };
  return (
    <p class="soft versions-note">
      {notes[view]}
      {view === 'tokens' &&
        elsewhere > 0 &&
        ` ${counted(elsewhere, 'token is', 'tokens are')} at elements that are not in this version.`}
    </p>
  );
}
