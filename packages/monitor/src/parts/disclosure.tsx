/** On a phone, this button shows and hides the element that follows it. Wider screens always show that element, and no button. */
import { useState } from 'preact/hooks';
import { Icon, type IconName } from './icon.js';

/** @param icon an icon to show instead of the label */
export function Disclosure({ label, icon }: { label: string; icon?: IconName }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <button
      type="button"
      class={icon === undefined ? 'disclosure' : 'disclosure ghost square'}
      aria-expanded={isOpen}
      onClick={() => setOpen(!isOpen)}
    >
      {icon === undefined ? label : <Icon name={icon} size={16} label={label} />}
    </button>
  );
}
