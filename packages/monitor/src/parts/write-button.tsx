/**
 * A button that changes something on the server. It is disabled while nothing can be sent, on a read-only server, and for a
 * person without its permissions, who is told which one is missing.
 */
import { type ComponentProps, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { type Need, useMissingPermission } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';

export const CanWrite = createContext(true);

type WriteButtonProps = ComponentProps<'button'> & { readonly needs?: readonly Need[] };

export function WriteButton({ disabled, needs = [], ...rest }: WriteButtonProps) {
  const canWrite = useContext(CanWrite);
  const missing = useMissingPermission(...needs);
  if (missing !== undefined) {
    const [type, permission, id] = missing;
    return <button type="button" {...rest} disabled title={texts.missingPermission(type, permission, id)} />;
  }
  return <button type="button" {...rest} disabled={!canWrite || disabled === true} />;
}
