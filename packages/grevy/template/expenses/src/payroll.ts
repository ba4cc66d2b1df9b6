export interface Payment {
  readonly employee: string;
  readonly amount: number;
}

/** A placeholder for your payroll system. Replace `pay` with a call to that system. */
export class Payroll {
  readonly payments = new Map<string, Payment>();

  /** A job can be delivered twice, so a second payment with the same reference must change nothing. */
  async pay(reference: string, payment: Payment): Promise<void> {
    if (!this.payments.has(reference)) this.payments.set(reference, payment);
  }
}
