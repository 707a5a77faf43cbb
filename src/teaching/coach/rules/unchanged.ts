import { advice, type Rule } from "../situation.ts"

/** A command succeeded without changing anything, which is easy to overlook. */
export const unchanged: Rule = ({ output, lesson, cluster }) => {
  const dropped = /^Warning: unknown field "([^"]+)"/m.exec(output)?.[1]
  if (dropped !== undefined)
    return advice(
      `The API server ignored \`${dropped}\`, because there is no such field. Check its spelling and place.`,
    )
  if (!lesson?.goal || cluster.feedback === undefined) return undefined
  if (output.includes("Edit cancelled, no changes made"))
    return advice("Nothing was changed. Save the text before you close the editor.")
  return /^(\S+ (unchanged|patched \(no change\))\n?)+$/.test(output)
    ? advice(`Nothing changed, because the cluster already had exactly this. ${cluster.feedback}`.trim())
    : undefined
}
