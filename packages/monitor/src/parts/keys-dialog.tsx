/** The dialog that lists the keyboard shortcuts. The key `?` opens it. */
import { BASE_PATH } from '../base-path.js';
import { texts } from '../texts/texts.js';
import { BuildVersion } from './build-version.js';
import { Dialog } from './dialog.js';

/** Groups of shortcuts. Each group has a title and a list of keys with their descriptions. */
export type KeyGroups = readonly (readonly [string, readonly (readonly [string, string])[]])[];

export function KeysDialog({ groups }: { groups: KeyGroups }) {
  return (
    <Dialog title={texts.keys}>
      <div class="keys">
        {groups.map(([title, keys]) => (
          <section key={title}>
            <h3>{title}</h3>
            <dl>
              {keys.map(([names, text]) => (
                <div key={names}>
                  <dt>
                    {names.split(' ').map((name) => (
                      <kbd key={name}>{name}</kbd>
                    ))}
                  </dt>
                  <dd>{text}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
      <p class="about soft">
        <a class="link" href={`${BASE_PATH}/operate/files/licences.txt`} target="_blank" rel="noreferrer">
          {texts.licences}
        </a>
        <BuildVersion />
      </p>
    </Dialog>
  );
}
