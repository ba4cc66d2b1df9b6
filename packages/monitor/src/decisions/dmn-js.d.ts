/** Type declarations for the parts of dmn-js that Grevy uses. The package ships without types. */
declare module 'dmn-js/lib/NavigatedViewer' {
  interface View {
    readonly type: string;
  }
  interface ActiveViewer {
    get<Service>(name: string): Service;
  }
  export default class NavigatedViewer {
    constructor(options: object);
    importXML(xml: string, options?: { readonly open: boolean }): Promise<unknown>;
    getViews(): readonly View[];
    open(view: View): Promise<unknown>;
    getActiveViewer(): ActiveViewer | undefined;
    destroy(): void;
  }
}
