/** A warning in a dialog, with the checkbox by which the user accepts the risk. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Checkbox } from '../parts/checkbox.js';

interface AcceptedRiskProps {
  readonly warning: string;
  /** The label of the checkbox. */
  readonly acceptance: string;
  readonly isAccepted: boolean;
  readonly onChange: (isAccepted: boolean) => void;
  /** The alternatives to accepting the risk. */
  readonly children?: ComponentChildren;
}

export function AcceptedRisk({ warning, acceptance, isAccepted, onChange, children }: AcceptedRiskProps) {
  const box = useRef<HTMLDivElement>(null);
  // The warning may appear at the end of a long dialog, whose button it disables.
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <div class="error-box risk" ref={box}>
      <p class="message" role="alert">
        {warning}
      </p>
      {children}
      <Checkbox isChecked={isAccepted} onChange={onChange}>
        {acceptance}
      </Checkbox>
    </div>
  );
}
