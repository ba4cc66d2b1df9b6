/**
 * A button that changes something on the server. The monitor shows it only to users who have the required permissions. If it
 * cannot be used, for example without a connection, it looks disabled and explains why when it is pressed.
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
  /** The permissions that the action needs. It is empty if the caller has already checked them. */
  readonly needs: Needs;
};

export function WriteButton({ disabled, needs, ...rest }: WriteButtonProps) {
  const canWrite = useContext(CanWrite);
  const user = useContext(CurrentUser);
  const isOffered = useOffer();
  if (!isOffered(needs)) return null;
  const text = deniedChangeText(user, needs) ?? (canWrite ? undefined : texts.cannotWrite);
  if (text === undefined) return <button type="button" {...rest} disabled={disabled} />;
  // Uses `aria-disabled`. A `disabled` button can be neither focused nor tapped, so only mouse users could see the reason.
  return <button {...rest} type="button" aria-disabled="true" title={text} onClick={() => tell({ text })} />;
}
