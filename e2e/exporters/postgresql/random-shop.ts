// Random work on the shop of the untidy data: everything that creates, changes or deletes an exported row.
import { seededRandom } from '@grevy/runtime';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { orderModel } from '@grevy/test-support/untidy-data/models.mjs';

type Server = { readonly restAddress: string };

const JOB_TYPES = ['check-stock', 'charge-card', 'book-carrier', 'send-mail'];

/** Every order has this value, which the masked variable may get later. `gold` is also a constant of the decision. */
const ACCOUNT = 'DE-4711-0815';

export class RandomShop {
  readonly random: () => number;
  #serial = 0;

  /** @param server the one to which the next request goes */
  constructor(
    private readonly server: () => Server,
    seed: number,
  ) {
    this.random = seededRandom(seed);
  }

  /** A request may be rejected, or meet a server that has been killed. Neither matters to the comparison. */
  async work(steps: number): Promise<void> {
    const actions = [
      this.create,
      this.create,
      this.#workOnJobs,
      this.#workOnJobs,
      this.#pay,
      this.#operate,
      this.#operate,
    ];
    for (let step = 0; step < steps; step += 1)
      await this.pick(actions)
        .call(this)
        .catch(() => undefined);
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)];
  }

  #post(path: string, body: object = {}, method = 'POST') {
    return send(this.server(), method, path, { body });
  }

  async #any(resource: string, filter: object) {
    return this.pick<Record<string, string>>(
      (await this.#post(`/${resource}/search`, { filter })).body.items,
    );
  }

  create() {
    const orderId = `R-${(this.#serial += 1)}`;
    return this.#post('/process-instances', {
      processDefinitionId: 'order',
      processDefinitionVersion: this.pick([1, 2]),
      // A business id keeps an instance away from added partitions.
      businessId: this.pick([orderId, undefined]),
      variables: {
        orderId,
        total: this.pick([12.5, 7_000, 'much']),
        items: [{ index: 0 }, { index: 1 }],
        customer: { tier: 'gold', address: { country: 'DE' } },
        iban: `DE-secret-${this.#serial}`,
        former: { account: ACCOUNT },
        note: 'long '.repeat(this.pick([1, 1, 3_000])),
      },
    });
  }

  async #workOnJobs() {
    const activation = {
      type: this.pick(JOB_TYPES),
      timeout: 600_000,
      maxJobsToActivate: 4,
      requestTimeout: -1,
      worker: 'random',
    };
    for (const { jobKey, variables } of (await this.#post('/jobs/activation', activation)).body.jobs) {
      const failure = { retries: this.pick([0, 1]), errorMessage: `No funds on ${variables.iban}` };
      if (this.random() < 0.25) await this.#post(`/jobs/${jobKey}/failure`, failure);
      else
        await this.#post(`/jobs/${jobKey}/completion`, {
          variables: { copy: this.pick([variables.iban, 1]) },
        });
    }
  }

  async #pay() {
    const { correlationKey } = await this.#any('message-subscriptions', {
      messageSubscriptionState: 'CREATED',
    });
    await this.#post('/messages/publication', { name: 'payment-received', correlationKey });
  }

  async #operate() {
    const instance = async (filter: object) =>
      (await this.#any('process-instances', filter)).processInstanceKey;
    const running = () => instance({ state: 'ACTIVE', processDefinitionId: 'order' });
    const onTask = async (action: string, body: object) =>
      this.#post(
        `/user-tasks/${(await this.#any('user-tasks', { state: 'CREATED' })).userTaskKey}/${action}`,
        body,
      );
    await this.pick([
      async () => this.#post(`/process-instances/${await running()}/cancellation`),
      async () => this.#post(`/process-instances/${await running()}/suspension`),
      async () => this.#post(`/process-instances/${await instance({ state: 'SUSPENDED' })}/resumption`),
      async () =>
        this.#post(`/process-instances/${await instance({ hasIncident: true })}/incident-resolution`),
      async () => this.#post(`/process-instances/${await instance({ endDate: { $exists: true } })}/deletion`),
      async () =>
        this.#post(
          `/element-instances/${await running()}/variables`,
          { variables: { total: 99, iban: this.pick([ACCOUNT, 'gold']) } },
          'PUT',
        ),
      async () =>
        this.#migrate(
          await instance({ state: 'ACTIVE', processDefinitionId: 'order', processDefinitionVersion: 1 }),
        ),
      () => onTask('assignment', { assignee: this.pick(['ann', 'Zoë']) }),
      () => onTask('completion', {}),
      () =>
        this.#post('/decision-definitions/evaluation', {
          decisionDefinitionId: 'discount',
          variables: { total: 5 },
        }),
      async () =>
        this.#post(
          `/decision-instances/${(await this.#any('decision-instances', {})).decisionEvaluationKey}/deletion`,
        ),
      () =>
        deployed(
          this.server(),
          orderModel(3).replace('Check stock', `Check stock ${(this.#serial += 1)}`),
          'order.bpmn',
        ),
    ])();
  }

  async #migrate(key: string) {
    const target = await this.#any('process-definitions', { processDefinitionId: 'order', version: 2 });
    const ids = ['check-stock', 'discount', 'is-large', 'approve', 'charge', 'payment', 'overdue'];
    await this.#post(`/process-instances/${key}/migration`, {
      targetProcessDefinitionKey: target.processDefinitionKey,
      mappingInstructions: ids.map((id) => ({ sourceElementId: id, targetElementId: id })),
    });
  }
}
