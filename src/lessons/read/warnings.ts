import { missingProfileWarning } from "../../cluster/profile-ids.ts"
import type { Problem } from "../contract.ts"
import { frontMatterOf } from "./split.ts"

/** What is probably a mistake in the text of a lesson.md, but does not keep the lesson from opening. */
export function lessonWarnings(text: string): readonly Problem[] {
  const frontMatter = frontMatterOf(text)
  if (!frontMatter || frontMatter.head.cluster?.["profile"] !== undefined) return []
  const line = frontMatter.lineOf("cluster")
  return [{ file: "lesson.md", line, field: "warning", message: `cluster: ${missingProfileWarning}` }]
}
