import { escaped } from "../command-line.ts"
import { advice, insert, type CommandRule } from "../situation.ts"

const kustomizationName = /(^|\/)(kustomization\.ya?ml|Kustomization)$/

/** A kustomization was given with `-f` or by its file's name, or a plain manifest with `-k`. */
export const kustomizeFlag: CommandRule = (situation) => {
  const { calls, machine, line, hasFailed } = situation
  const flags = calls.at(-1)?.flags
  const path = flags?.get("kustomize") ?? flags?.get("filename")
  if (!hasFailed || !flags || !path) return undefined
  const typed = new RegExp(`(?<=\\s)(-[fk]|--filename|--kustomize)[ =]*${escaped(path)}(?!\\S)`)
  const instead = (words: string): ReturnType<typeof insert> =>
    insert(
      situation,
      line.replace(typed, () => words),
    )
  const isFile = machine.read(path) !== undefined
  if (isFile && kustomizationName.test(path))
    return advice(
      "A kustomization is not a manifest. Give kubectl its folder, with `-k`.",
      instead(`-k ${path.replace(kustomizationName, "") || "."}`),
    )
  if (flags.has("kustomize"))
    return isFile
      ? advice("`-k` takes a folder with a kustomization, and `-f` takes a manifest.", instead(`-f ${path}`))
      : undefined
  return machine.list(path).some((name) => kustomizationName.test(name))
    ? advice(
        `\`-f\` reads each file in \`${path}\` as a manifest. \`-k\` builds the kustomization that is there.`,
        instead(`-k ${path}`),
      )
    : undefined
}
