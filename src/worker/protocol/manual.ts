/** The text below one heading of the manual. The build writes these into the script of the manual's search. */
export interface ManualSection {
  /** From a page of the manual: "storage.html#simplifications". */
  readonly address: string
  readonly page: string
  /** Empty for the text below the page's title. */
  readonly heading: string
  readonly text: string
}
