import { readToolDocuments } from "../../../core/api/yaml.ts"
import { manifestsOf } from "../objects.ts"
import { advice, type CommandRule } from "../situation.ts"

/** An edit changed nothing, because it added a key above the one that was already there. */
export const duplicateKey: CommandRule = (situation) => {
  const { output, edited } = situation
  if (!/Edit cancelled, no changes made|^(\S+ unchanged\n?)+$/.test(output)) return undefined
  const text = edited ?? manifestsOf(situation)[0]?.text ?? ""
  const [at] = readToolDocuments(text).documents.flatMap(({ duplicate }) => duplicate ?? [])
  const key = at && /^["']?([\w./-]+)["']?:/.exec(text.split("\n")[at.line - 1]?.slice(at.column - 1) ?? "")?.[1]
  return key === undefined
    ? undefined
    : advice(
        `Your text has the key \`${key}\` twice, and only the last value counts. Keep one, with the value that you want.`,
      )
}
