export interface Payment {
  readonly employee: string;
  readonly amount: number;
}

/** Stands for your payroll system: replace `pay` with a call to it. */
export class Payroll {
  readonly payments = new Map<string, Payment>();

  /** A job can be delivered twice, so a second payment with the same reference must change nothing. */
  async pay(reference: string, payment: Payment): Promise<void> {
    if (!this.payments.has(reference)) this.payments.set(reference, payment);
  }
}
