import { reportUnlessDownload } from "../../platform/page-errors.ts"
import { indentAfter } from "./indent-paste.ts"

/** Until the schemas have loaded, only the line above decides. */
let indentOf = (before: string, _after: string): number => indentAfter(before.split("\n").at(-1) ?? "").length

export function loadIndentation(): void {
  void import("../../../teaching/coach/manifest/new-line.ts").then(({ indentOfNewLine }) => {
    indentOf = indentOfNewLine
  }, reportUnlessDownload)
}

/** What Enter inserts between these two parts of a manifest. */
export const lineBreakBetween = (before: string, after: string): string => `\n${" ".repeat(indentOf(before, after))}`
