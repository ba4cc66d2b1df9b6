/**
 * Lists the properties that active elements and events would keep from the old version after a migration, each with its remedy. A
 * remedy that the migration can apply has a checkbox.
 */
import type { KeptProperty } from '@grevy/api';
import {
  formatKeptProperty,
  isOption,
  type Remedy,
  REMEDY_WARNINGS,
  type RemedyOption,
} from '@grevy/api/migration-words';
import { counted } from '../format/numbers.js';
import { Checkbox } from '../parts/checkbox.js';

/** A remedy that the migration can apply to one element of the target version. */
export interface Choice {
  readonly remedy: RemedyOption;
  readonly elementId: string;
}

interface KeptPropertiesProps {
  /**
   * The properties that would keep their old value after the migration, as the dry run reports them. The dry run omits a property
   * whose remedy is already chosen.
   */
  readonly properties: readonly KeptProperty[];
  /** The remedies that the dialog offers even if the dry run reports no property that needs them. */
  readonly offered: readonly Choice[];
  readonly chosen: readonly Choice[];
  readonly onChange: (chosen: readonly Choice[]) => void;
}

const OFFERS: Readonly<Record<RemedyOption, string>> = {
  RESUBSCRIBE: 'Use the target’s definition of',
  RECREATE_JOB: 'Create the job anew for',
  UPDATE_TASK: 'Update the open tasks of',
  REPLACE_FORM: 'Replace the form of',
};

export function KeptProperties({ properties, offered, chosen, onChange }: KeptPropertiesProps) {
  const all = [
    ...properties.map(({ remedy, remedyElementId: elementId }) => ({ remedy, elementId })),
    ...offered,
    ...chosen,
  ];
  const groups = [...new Map(all.map((each) => [nameOf(each), each]))].sort(([one], [other]) =>
    one.localeCompare(other),
  );
  return (
    <>
      {groups.map(([name, { remedy, elementId }]) => {
        const others = chosen.filter((each) => nameOf(each) !== name);
        return (
          <div key={name} class="error-box finding" role="group" aria-label={`Kept in ${elementId}`}>
            {properties
              .filter((each) => each.remedy === remedy && each.remedyElementId === elementId)
              .map((each) => (
                <p key={formatKeptProperty(each)}>
                  In {counted(each.count, 'instance')}, {formatKeptProperty(each)}
                </p>
              ))}
            {isOption(remedy) && (
              <Checkbox
                isChecked={others.length < chosen.length}
                onChange={(isChecked) => onChange(isChecked ? [...others, { remedy, elementId }] : others)}
              >
                {OFFERS[remedy]} '{elementId}'
              </Checkbox>
            )}
            <p class="soft">
              {remedy === 'RESTART' &&
                `After the migration, move the token of '${elementId}' to that same element. `}
              {REMEDY_WARNINGS[remedy]}
            </p>
          </div>
        );
      })}
    </>
  );
}

function nameOf({ remedy, elementId }: { readonly remedy: Remedy; readonly elementId: string }): string {
  return `${elementId} ${remedy}`;
}
