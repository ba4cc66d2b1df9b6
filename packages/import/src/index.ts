/** Moves running instances and their history into Grevy (spec 37). */
export type * from './bundle/bundle-item.js';
