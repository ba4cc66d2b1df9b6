/** Lists the open forms and called instances that would stay on their old version after a migration. */
import type { KeptModel } from '@grevy/api';
import { formatKeptModel } from '@grevy/api/migration-words';
import { counted } from '../format/numbers.js';

/**
 * Returns whether the model is the form of a task in the migrated process itself, and not in a called process. Only such a form
 * can be replaced by this migration.
 */
export function isOwnForm({ kind, calledProcessId }: KeptModel): boolean {
  return kind === 'form' && calledProcessId === null;
}

export function KeptModels({ models }: { readonly models: readonly KeptModel[] }) {
  if (models.length === 0) return null;
  return (
    <div class="error-box finding" role="group" aria-label="Open forms and called instances">
      {models.map((model) => (
        <p key={formatKeptModel(model)}>
          {counted(model.count, 'instance')}: {formatKeptModel(model)}
          {!isOwnForm(model) && model.misfits.length > 0 && ' Migrate the called instances too.'}
        </p>
      ))}
    </div>
  );
}
