// Finds the words in recorded inputs that may be the id of a commit.
import type { Input, Saved } from "../../../../../core/sim/recording.ts"
import type { Body } from "../../../../../core/sim/types.ts"
import { inputsOf } from "../../branch-inputs.ts"

export interface Quote {
  /** From 4 to 40 hexadecimal digits, in lower case. */
  readonly prefix: string
  /** The number of its input. */
  readonly input: number
  /** False for what is more probably a number, a container's id or a typing mistake. */
  readonly isLikely: boolean
}

const quotesMax = 500
/** Git's abbreviation, that of CI_COMMIT_SHORT_SHA, and the whole id. */
const usualLengths = [7, 8, 40]
const aboutGit = /\b(git|argocd)\b|revision/i

/** The quotes on a branch. There are none in a recording that does not use Git. */
export function quotesOn(saved: Saved, branch: number): readonly Quote[] {
  const inputs = inputsOf(saved, branch)
  const usesGit = "repositories" in saved.topology || inputs.some(({ body }) => /git\b/.test(JSON.stringify(body)))
  if (!usesGit) return []
  const shown = inputsOf(saved, saved.branch)
  const quotes = inputs.flatMap((input, i) => {
    const outcome = input === shown[i] ? saved.outcomes?.actions[input.number] : undefined
    return quotesIn(input, outcome?.startsWith("exit code 128") ?? false)
  })
  return quotes.toSorted((a, b) => Number(b.isLikely) - Number(a.isLikely)).slice(0, quotesMax)
}

function quotesIn({ number, body }: Input, wasRefusedByGit: boolean): readonly Quote[] {
  return textOf(body)
    .split("\n")
    .flatMap((line) => {
      const isAboutGit = aboutGit.test(line)
      const words = line.toLowerCase().match(/[\da-f]{7,}|\b[\da-f]{4,6}\b/g) ?? []
      return words.flatMap((prefix) => {
        const isMixed = /\d/.test(prefix) && /[a-f]/.test(prefix)
        const isLong = prefix.length >= 7
        if (prefix.length > 40 || !(isAboutGit || isLong || isMixed)) return []
        const looksLikeId = isAboutGit ? isLong || isMixed : isMixed && usualLengths.includes(prefix.length)
        return [{ prefix, input: number, isLikely: looksLikeId && !wasRefusedByGit }]
      })
    })
}

/** What the user wrote. */
function textOf(body: Body): string {
  if (body.type === "terminal/line") return `${body.line}\n${body.stdin ?? ""}`
  if (body.type === "terminal/type" || body.type === "terminal/edited") return body.text ?? ""
  if (body.type === "play/answer") return body.answer
  return body.type === "browser/open" || body.type === "play/fault" ? JSON.stringify(body) : ""
}
