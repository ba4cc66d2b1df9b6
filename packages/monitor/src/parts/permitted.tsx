/** Names the permission that the person lacks, in place of what they may not see. */
import type { ComponentChildren } from 'preact';
import { formatMissingPermission } from '../format/rejections.js';
import { type Needs, useMissingPermission } from '../sign-in/permissions.js';

interface PermittedProps {
  readonly needs: Needs;
  readonly children: ComponentChildren;
}

export function Permitted({ needs, children }: PermittedProps) {
  const missing = useMissingPermission(...needs);
  return missing === undefined ? <>{children}</> : <p class="nothing">{formatMissingPermission(missing)}</p>;
}
