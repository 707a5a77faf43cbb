import { quoted } from "../../machine/shell/index.ts"
import { escaped } from "./command-line.ts"
import type { CommandSituation } from "./situation.ts"

/** One use of `docker build`. */
export interface DockerBuild {
  /** The directory whose files the build can copy. */
  readonly context: string
  /** Whether `-f` names the Dockerfile. */
  readonly namesFile: boolean
  /** The line with other words in place of the context. */
  readonly withContext: (...words: readonly string[]) => string
}

const takesValue = /^(-[tf]|--(tag|file|build-arg|target|platform|label|progress|network|secret))$/

/** The line's build, unless the line also changes the directory, which leaves open what its paths mean. */
export function buildIn({ commands, line }: CommandSituation): DockerBuild | undefined {
  const words = commands.find((each) => /^(docker|podman) (\w+ )?build /.test(each.join(" "))) ?? []
  const typed = words.find(
    (word, i) => i > words.indexOf("build") && !word.startsWith("-") && !takesValue.test(words[i - 1] ?? ""),
  )
  if (typed === undefined || typed.includes("$") || commands.some(([program]) => program === "cd")) return undefined
  const asContext = new RegExp(`(?<=\\sbuild\\s[^;&|]*)(?<!\\S|(?:-t|--tag)\\s+)${escaped(typed)}(?![^\\s;&|])`)
  return {
    // Quoting would keep the shell from expanding a tilde.
    context: typed.replace(/^~/, "/home/learner").replace(/(?<=.)\/$/, ""),
    namesFile: words.some((word) => /^(-f|--file)\b/.test(word)),
    withContext: (...replacement) => line.replace(asContext, () => quoted(replacement)),
  }
}

/** The nearest directory that has this file: the current one, one inside it, its parent, or one beside it. */
export function folderWith({ machine }: CommandSituation, file: string): string | undefined {
  const folders = [".", ...machine.list("."), "..", ...machine.list("..").map((name) => `../${name}`)]
  return folders.find((folder) => machine.read(`${folder}/${file}`) !== undefined)
}

export const folderName = (path: string): string =>
  path === "." ? "the current directory" : path === ".." ? "the parent directory" : `\`${path}\``
