/** Signs in with a username and a password. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { PAGE_HEADERS } from '../address.js';
import { BASE_PATH } from '../base-path.js';
import { State } from '../parts/icon.js';
import { texts } from '../texts/texts.js';

type Failure = 'wrongPassword' | 'tooManyAttempts' | 'unreachable';

export function PasswordForm() {
  const username = useRef<HTMLInputElement>(null);
  const password = useRef<HTMLInputElement>(null);
  const [failure, setFailure] = useState<Failure>();
  const [isSending, setSending] = useState(false);
  useEffect(() => username.current?.focus(), []);
  const submit = async () => {
    setSending(true);
    const outcome = await signIn(username.current?.value.trim() ?? '', password.current?.value ?? '');
    // After a successful sign-in the page is reloaded, because its data was loaded without a user or for another user.
    if (outcome === undefined) return location.reload();
    setFailure(outcome);
    setSending(false);
    password.current?.select();
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!isSending) void submit();
      }}
    >
      <label class="field">
        <span>{texts.signIn.username}</span>
        <input ref={username} name="username" autocomplete="username" autocapitalize="none" required />
      </label>
      <label class="field">
        <span>{texts.signIn.password}</span>
        <input ref={password} name="password" type="password" autocomplete="current-password" required />
      </label>
      {failure !== undefined && (
        <p class="red" role="alert">
          <State name="cancelled" size={12} label="" /> {texts.signIn.problems[failure]}
        </p>
      )}
      <button type="submit" class="primary" aria-busy={isSending}>
        {texts.signIn.title}
      </button>
    </form>
  );
}

async function signIn(username: string, password: string): Promise<Failure | undefined> {
  try {
    const body = new URLSearchParams({ username, password });
    const { ok, status } = await fetch(`${BASE_PATH}/login`, { method: 'POST', headers: PAGE_HEADERS, body });
    if (ok) return undefined;
    if (status === 429) return 'tooManyAttempts';
    return status === 401 ? 'wrongPassword' : 'unreachable';
  } catch {
    return 'unreachable';
  }
}
