/** Names the permission that the person lacks, in place of what they may not see or do. */
import type { ComponentChildren } from 'preact';
import { useDeniedText } from '../sign-in/denial.js';
import type { Needs } from '../sign-in/permissions.js';

interface PermittedProps {
  readonly needs: Needs;
  /** A sentence that says what is left out, such as "You cannot view batch operations." */
  readonly denial?: string;
  readonly children: ComponentChildren;
}

export function Permitted({ needs, denial, children }: PermittedProps) {
  const text = useDeniedText(needs);
  if (text === undefined) return <>{children}</>;
  return (
    <p class="nothing denied">
      {denial} {text}
    </p>
  );
}
