/** Shows its children if the user has the required permissions, and otherwise names the missing permission. */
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
