/**
 * A button that changes something on the server. The monitor shows it only to a person who has its permissions. Where it is shown
 * but cannot be used, as while nothing can be sent, it is disabled, and says why when it is pressed.
 */
import { type ComponentProps, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { deniedChangeText } from '../sign-in/denial.js';
import { useOffer } from '../sign-in/offer.js';
import { CurrentUser, type Needs } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { tell } from './stage.js';

export const CanWrite = createContext(true);

type WriteButtonProps = ComponentProps<'button'> & {
  /** Empty for a button that is only shown to a person who may use it. */
  readonly needs: Needs;
};

export function WriteButton({ disabled, needs, ...rest }: WriteButtonProps) {
  const canWrite = useContext(CanWrite);
  const user = useContext(CurrentUser);
  const isOffered = useOffer();
  if (!isOffered(needs)) return null;
  const text = deniedChangeText(user, needs) ?? (canWrite ? undefined : texts.cannotWrite);
  if (text === undefined) return <button type="button" {...rest} disabled={disabled} />;
  // With `disabled`, the button could be neither focused nor tapped, and only a mouse would find the reason.
  return <button {...rest} type="button" aria-disabled="true" title={text} onClick={() => tell({ text })} />;
}
