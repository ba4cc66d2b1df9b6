// A sample of the file that `grevy types` generates. It imports nothing, so it fits whichever package is installed.
/* eslint-disable @typescript-eslint/no-empty-object-type */
export {};

declare global {
  namespace Grevy {
    interface Processes {
      hire: {
        start: { name: string; salary: number; team?: 'sales' | 'finance' };
        variables: {
          name: string;
          salary: number;
          team?: 'sales' | 'finance';
          approvers?: readonly string[];
          approved?: boolean;
          account?: unknown;
          laptop?: { model?: unknown; [name: string]: unknown };
          signedOn?: unknown;
        };
        elementId: 'applied' | 'to-approve' | 'approve' | 'create' | 'signed' | 'hired';
      };
      order: {
        start: {};
        variables: { total?: unknown; paid?: boolean };
        elementId: 'ordered' | 'charge' | 'shipped';
      };
    }
    interface JobTypes {
      'create-account': {
        input: { name: string; salary: number; approved?: boolean };
        output: { account?: unknown; laptop?: { model?: unknown; [name: string]: unknown } };
        headers: { domain: string };
        errorCode: 'NAME_TAKEN';
        elementId: 'create';
      };
      'charge-card': {
        input: { total?: unknown };
        output: { name?: string; paid?: boolean; ways?: readonly ('card' | 'cash')[] };
        headers: {};
        errorCode: never;
        elementId: 'charge';
      };
    }
    interface Messages {
      'contract-signed': { variables: { signedOn?: unknown } };
    }
    interface Signals {
      'hiring-freeze': { variables: {} };
    }
    interface Decisions {
      approvers: { input: { salary: number }; output: readonly string[] };
    }
    interface UserTasks {
      approve: { output: { approved: boolean } };
    }
  }
}
