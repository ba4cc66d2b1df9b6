/** Why a form cannot be shown, in the language of the page. Any other error has the English text of a library. */
export class FormFailure extends Error {}
