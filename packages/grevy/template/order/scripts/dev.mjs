// `npm run dev`
import { develop } from './develop.mjs';

void develop();
