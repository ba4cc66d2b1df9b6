/** Lists the places where the instances' tokens would not fit the target version of a migration. */
import type { TokenConflict } from '@grevy/api';
import {
  commandToModify,
  formatTokenConflict,
  MODIFICATION_ADVICE,
  TOKEN_CONFLICT_ADVICE,
} from '@grevy/api/migration-words';
import { counted } from '../format/numbers.js';
import { InstanceLink } from '../parts/instance-link.js';

export function TokenConflicts({ conflicts }: { readonly conflicts: readonly TokenConflict[] }) {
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
      <p class="soft">
        {TOKEN_CONFLICT_ADVICE}{' '}
        {conflicts.some(({ terminateIds }) => terminateIds.length > 0) && MODIFICATION_ADVICE}
      </p>
    </div>
  );
}
