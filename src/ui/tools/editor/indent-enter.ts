import { reportUnlessDownload } from "../../platform/page-errors.ts"
import { indentAfter } from "./indent-paste.ts"

/** Until the schemas have loaded, only the lines above and below decide. */
let indentOf = (before: string, after: string): number => {
  const line = before.split("\n").at(-1) ?? ""
  const dashColumn = /^\s*\n( *)- /.exec(after)?.[1]?.length ?? -1
  const isKeyOfList = line.trimEnd().endsWith(":") && dashColumn >= line.search(/[^ -]/)
  return isKeyOfList ? dashColumn : indentAfter(line).length
}

export function loadIndentation(): void {
  void import("../../../teaching/coach/manifest/new-line.ts").then(({ indentOfNewLine }) => {
    indentOf = indentOfNewLine
  }, reportUnlessDownload)
}

/** What Enter inserts between these two parts of a manifest. */
export const lineBreakBetween = (before: string, after: string): string => `\n${" ".repeat(indentOf(before, after))}`
