// The order process as a file, as the Modeler saves it.
import { fileURLToPath } from 'node:url';

export const ORDER_FILE = fileURLToPath(new URL('order.bpmn', import.meta.url));
