/** Leads a person whose inbox is empty to the start forms and to their requests. */
import { useContext } from 'preact/hooks';
import { CurrentUser } from '../../sign-in/permissions.js';
import { texts } from '../../texts/texts.js';
import { REQUESTS, START } from '../address.js';
import { mayStart } from '../navigation.js';

/** Shows nothing to a person who may start no process. */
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
