/** Prints the draft of a contract as YAML. */
import type { ContractDraft } from '@grevy/bpmn/data-flow';

const INSTRUCTIONS = `# The variables that programs exchange with the processes, in JSON Schema. Forms declare their own fields.
# This is a draft: it lists each variable that the models need but do not write, including misspelt ones.
# Move each to its real writer, complete its type, and add the variables that only workers use.
`;

export async function formatDraft(draft: ContractDraft): Promise<string> {
  const { Document, visit } = (await import('yaml')).default;
  const sections = Object.entries(draft).filter(([, entries]) => Object.keys(entries).length > 0);
  const document = new Document(Object.fromEntries(sections), { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      list.flow = true;
    },
  });
  return INSTRUCTIONS + document.toString({ flowCollectionPadding: false });
}
