// What a learner who follows a page of a lab would enter.
import { commandsIn } from "../../../machine/shell/lines.ts"
import type { Block } from "../contract.ts"
import { codeOnPage, isKnownProgram } from "./gaps.ts"

export interface Command {
  readonly line: string
  readonly host?: string | undefined
  /** 2 for a command that the page runs in a second terminal. */
  readonly terminal?: number | undefined
  readonly stdin?: string
}

/** A block without a Run button may mix commands with prose and output. */
function looksLikeCommand(line: string): boolean {
  const [first = ""] = line.trim().split(/\s/)
  return isKnownProgram(first) || /^(for|while|until|if|git|\w+=.*|\.\/.+)$/.test(first)
}

const looseCommands = (text: string): readonly Command[] => commandsIn(text, looksLikeCommand).map((line) => ({ line }))

/** The YAML in a block, unless it is abridged or is the input of a command. */
function manifestIn(text: string): string | undefined {
  const [manifest] = /^(apiVersion|kind):.*(\n(\w+:.*|[ #-].*|$))*/m.exec(text) ?? []
  return manifest && /^metadata:/m.test(manifest) && !/<<|^\s*\.\.\./m.test(text) ? manifest : undefined
}

/** A manifest is applied only if the page `isTask`, because elsewhere it is usually an illustration. */
export const commandsOnPage = (blocks: readonly Block[], isTask: boolean): readonly Command[] =>
  codeOnPage(blocks).flatMap(({ text, language, action }): readonly Command[] => {
    const manifest = action?.type === "run" ? undefined : manifestIn(text)
    if (manifest) {
      const apply = isTask ? [{ line: "kubectl apply -f -", stdin: manifest }] : []
      const [before = [], after = []] = text.split(manifest).map(looseCommands)
      return [...before, ...apply, ...after]
    }
    if (action?.type === "run")
      return commandsIn(text).map((line) => ({ line, host: action.shell?.host, terminal: action.shell?.number }))
    const isShell = language === "sh" || /^(kubectl|k|cat) /m.test(text)
    return isShell ? looseCommands(text) : []
  })
