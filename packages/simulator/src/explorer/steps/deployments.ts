/** Generates random deployments: the first version of each process, and later versions. */
import { drawNextVersion, drawProcess } from '../models/draw-process.js';
import { PROCESS_IDS } from '../models/names.js';
import { drawResources } from '../models/resources.js';
import type { Action } from '../scenario.js';
import type { Situation } from './situation.js';

export class Deployments {
  /** The IDs of the scenario's processes. Each may call the processes that follow it in the list. */
  readonly processIds: readonly string[];
  readonly #newestTexts = new Map<string, string>();

  constructor(private readonly situation: Situation) {
    this.processIds = PROCESS_IDS.slice(0, situation.dice.oneOf([1, 2, 2, 3]));
  }

  /** Generates the deployment of a new version of a process, including the files that it needs for the binding `deployment`. */
  draw(caller: string, processId: string, tenantId: string): Action {
    const { dice } = this.situation;
    const callableIds = this.processIds.slice(this.processIds.indexOf(processId) + 1);
    const newest = this.#newestTexts.get(processId);
    // A process with a start timer is sometimes deployed unchanged under another file name, which creates a new version.
    const isRenamed = newest !== undefined && /startEvent.* time/.test(newest) && dice.chance(0.4);
    const text =
      newest === undefined
        ? drawProcess(dice, processId, callableIds)
        : isRenamed
          ? newest
          : drawNextVersion(dice, newest, callableIds);
    this.#newestTexts.set(processId, text);
    const bindsCalls = /calls=.*binding=deployment/.test(text);
    const models = [processId, ...(bindsCalls ? callableIds : [])].map((id) => ({
      name: `${id}${isRenamed ? '-renamed' : ''}.bpmn`,
      text: this.#newestTexts.get(id) ?? drawProcess(dice, id, []),
    }));
    const resources = drawResources(
      dice,
      models.map((model) => model.text),
    );
    return {
      kind: 'deploy',
      caller,
      api: dice.oneOf(['rest', 'grpc']),
      tenantId,
      files: [...models, ...resources],
    };
  }
}
