/** The links to the start forms and to "My requests" that are shown in an empty inbox. */
import { useContext } from 'preact/hooks';
import { CurrentUser } from '../../sign-in/permissions.js';
import { texts } from '../../texts/texts.js';
import { REQUESTS, START } from '../address.js';
import { mayStart } from '../navigation.js';

/** Shows the links, unless the user may not start any process. */
export function RequestInvitation() {
  if (!mayStart(useContext(CurrentUser))) return null;
  return (
    <div class="nothing invitation">
      <p>{texts.requests.lead}</p>
      <a class="button primary" href={START}>
        {texts.start.title}
      </a>
      <a class="button" href={REQUESTS}>
        {texts.requests.title}
      </a>
    </div>
  );
}
