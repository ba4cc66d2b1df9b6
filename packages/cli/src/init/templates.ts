/** The projects that `grevy init` can write. Their files are in the folder `template` of the package `grevy`. */

export const TEMPLATE_NAMES = ['order', 'expenses'] as const;
export type TemplateName = (typeof TEMPLATE_NAMES)[number];

export interface Template {
  /** What the user does after the tests have passed. */
  readonly nextStep: string;
  readonly nextCommands: readonly string[];
}

export const TEMPLATES: Readonly<Record<TemplateName, Template>> = {
  order: {
    nextStep: 'Then run the server and the worker',
    nextCommands: ['npm run dev'],
  },
  expenses: {
    nextStep: 'Then run the server and the application, and open http://localhost:8080',
    nextCommands: ['npm run dev'],
  },
};
