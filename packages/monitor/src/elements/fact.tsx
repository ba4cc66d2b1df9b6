/** Shows one property of a BPMN element, as a label and a value. A long value, such as a script, scrolls. */
import type { ComponentChildren } from 'preact';
import { useScrollArea } from '../parts/scroll-area.js';

export function Fact({ label, children }: { label: string; children: ComponentChildren }) {
  const value = useScrollArea();
  return (
    <div>
      <dt>{label}</dt>
      <dd ref={value}>{children}</dd>
    </div>
  );
}
