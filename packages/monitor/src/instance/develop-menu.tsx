/** The "Develop" menu of an instance, with actions for developers: play, make a test, and download the model. */
import type { ProcessInstance } from '@grevy/api';
import { useContext } from 'preact/hooks';
import { setQuery } from '../address.js';
import type { Model } from '../diagram/model.js';
import { MakeTest } from '../dialogs/make-test.js';
import { DownloadModel } from '../parts/download-model.js';
import { Menu } from '../parts/menu.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { NEEDS } from '../sign-in/needs.js';
import { HasPlay, useOffer } from '../sign-in/offer.js';
import { useMissingPermission } from '../sign-in/permissions.js';

/**
 * Whether the user may use Play mode, which steps through an instance by hand. If not, its button, URL parameter and shortcut are
 * all disabled.
 */
export function useMayPlay(instance: ProcessInstance | undefined): boolean {
  const isOffered = useOffer();
  const hasPlay = useContext(HasPlay);
  return (
    hasPlay && instance?.state === 'ACTIVE' && isOffered(NEEDS.updateInstance(instance.processDefinitionId))
  );
}

interface DevelopMenuProps {
  readonly instance: ProcessInstance;
  /** The process model. It is undefined if the user may not read it, in which case they cannot make a test either. */
  readonly model: Model | undefined;
  readonly isPlaying: boolean;
}

export function DevelopMenu({ instance, model, isPlaying }: DevelopMenuProps) {
  const { processInstanceKey, processDefinitionId, processDefinitionVersion } = instance;
  const offersPlay = useMayPlay(instance) && !isPlaying;
  const mayUpdate = useMissingPermission(...NEEDS.updateInstance(processDefinitionId)) === undefined;
  const mayRepair = useMissingPermission(...NEEDS.repairInstance(processDefinitionId)) === undefined;
  // The menu is hidden from users who may repair but not update instances. That is the role `support`, whose users are not
  // developers.
  if (mayRepair && !mayUpdate) return null;
  return (
    <>
      {isPlaying && (
        <button type="button" onClick={() => setQuery({ play: '' })}>
          Stop playing
        </button>
      )}
      {(offersPlay || model !== undefined) && (
        <Menu label="Develop">
          {offersPlay && (
            <WriteButton
              needs={NEEDS.updateInstance(processDefinitionId)}
              title="Step through the instance by hand, without workers"
              onClick={() => setQuery({ play: 'on' })}
            >
              Play
            </WriteButton>
          )}
          {model !== undefined && (
            <>
              <button
                type="button"
                title="Create a test from the history of this instance"
                onClick={() => openDialog(<MakeTest processInstanceKey={processInstanceKey} />)}
              >
                Make a test…
              </button>
              <DownloadModel
                xml={model.xml}
                id={processDefinitionId}
                version={processDefinitionVersion}
                extension="bpmn"
              />
            </>
          )}
        </Menu>
      )}
    </>
  );
}
