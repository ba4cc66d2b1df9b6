/** Draws deployments: the first version of each process, and later versions of it. */
import { drawNextVersion, drawProcess } from '../models/draw-process.js';
import { PROCESS_IDS } from '../models/names.js';
import { drawResources } from '../models/resources.js';
import type { Action } from '../scenario.js';
import type { Situation } from './situation.js';

export class Deployments {
  /** The processes of this scenario. Each may call those behind it. */
  readonly processIds: readonly string[];
  readonly #newestTexts = new Map<string, string>();

  constructor(private readonly situation: Situation) {
    this.processIds = PROCESS_IDS.slice(0, situation.dice.oneOf([1, 2, 2, 3]));
  }

  /** Deploys a new version of the process, together with whatever it needs for a binding to its deployment. */
  draw(caller: string, processId: string, tenantId: string): Action {
    const { dice } = this.situation;
    const callableIds = this.processIds.slice(this.processIds.indexOf(processId) + 1);
    const newest = this.#newestTexts.get(processId);
    // Under another name, an unchanged file gets a new version even without a binding.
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
