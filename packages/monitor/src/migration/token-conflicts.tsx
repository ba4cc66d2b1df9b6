/** Lists the places where instances would not fit the target version of a migration, and lets the user accept the harmful ones. */
import type { TokenConflict } from '@grevy/api';
import {
  commandToModify,
  formatTokenConflict,
  isOfCompensation,
  MODIFICATION_ADVICE,
  TOKEN_CONFLICT_ADVICE,
} from '@grevy/api/migration-words';
import { rejectingIdsOf } from '@grevy/protocol/migration-conflicts';
import { counted } from '../format/numbers.js';
import { Checkbox } from '../parts/checkbox.js';
import { InstanceLink } from '../parts/instance-link.js';

export interface Acceptance {
  readonly acceptedIds: readonly string[];
  readonly onAccept: (ids: readonly string[]) => void;
}

export function TokenConflicts({
  conflicts,
  acceptedIds,
  onAccept,
}: Acceptance & { readonly conflicts: readonly TokenConflict[] }) {
  if (conflicts.length === 0) return null;
  return (
    <div class="error-box finding" role="group" aria-label="Tokens that do not fit">
      {conflicts.map((conflict) => {
        const [example = ''] = conflict.processInstanceKeys;
        const command = commandToModify(conflict, conflict.count === 1 ? example : 'KEY');
        return (
          <p key={`${formatTokenConflict(conflict)} ${example}`}>
            {counted(conflict.count, 'instance')}: {formatTokenConflict(conflict)} For example:{' '}
            <InstanceLink instanceKey={example} />
            {command !== undefined && (
              <span class="soft">
                {' '}
                To repair an instance after the migration, run <code>{command}</code>
              </span>
            )}
          </p>
        );
      })}
      {rejectingIdsOf(conflicts, []).map((id) => (
        <Checkbox
          key={id}
          isChecked={acceptedIds.includes(id)}
          onChange={(isChecked) =>
            onAccept(isChecked ? [...acceptedIds, id] : acceptedIds.filter((each) => each !== id))
          }
        >
          Migrate in spite of {id}
        </Checkbox>
      ))}
      <p class="soft">
        {!conflicts.every(isOfCompensation) && TOKEN_CONFLICT_ADVICE}{' '}
        {conflicts.some(({ terminateIds }) => terminateIds.length > 0) && MODIFICATION_ADVICE}
      </p>
    </div>
  );
}
