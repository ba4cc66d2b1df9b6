/**
 * An error that says why a form cannot be shown, in the page's language. Errors of other classes carry a library's English
 * message.
 */
export class FormFailure extends Error {}
