/** The forms and called instances that a migration would keep. */
import type { KeptModel } from '@grevy/api';
import { formatKeptModel } from '@grevy/api/migration-words';
import { counted } from '../format/numbers.js';

/** The form of a task in a called process is replaced by a migration of that process. */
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
