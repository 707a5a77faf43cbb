// Decides what the code on a page does when it is run.
import type { ClusterOrder } from "../../worker/protocol/embed.ts"
import type { RunBlock } from "../../worker/protocol/embed-private.ts"
import {
  codeIn,
  fileNameOf,
  isAnnouncedAsOutput,
  isManifest,
  isPrintedObject,
  languageOf,
  namesObjects,
  precedes,
  sentenceBefore,
} from "./code-block.ts"
import { commandsIn, isForInnerShell, isInlineCommand } from "./shell-block.ts"

export type Action = Extract<ClusterOrder, { type: "apply" }> | RunBlock

interface NamedBlock {
  readonly block: Element
  readonly name: string
  /** Whether the block has a command that creates the file, instead of showing it. */
  readonly isCreated?: boolean
}

const baseName = (path: string): string => path.slice(path.lastIndexOf("/") + 1)

const outputFile = /(?:>|\btee|\s-[oO])\s*(\S+)/g

/** The words of a command that may be paths or URLs that it reads. */
const pathsIn = (command: string): readonly string[] =>
  command
    .replaceAll(outputFile, "")
    .split(/[\s=;|'",<()]+/)
    // KUBECONFIG is a list of paths.
    .flatMap((word) => (command.includes("KUBECONFIG=") && !word.includes("://") ? word.split(":") : word))
    .filter((word) => word !== "")

/** The action of each piece of code on the page that can be run. `shell` is the value of that attribute. */
export function readPage(shell: string | null): ReadonlyMap<Element, Action> {
  const blocks = [
    ...document.querySelectorAll(shell === "inline" ? "pre, code:not(pre *, a *, :is(h1, h2, h3, h4) *)" : "pre"),
  ]
  const commands = new Map(blocks.map((block) => [block, shell === null ? [] : commandsOf(block)]))
  const named = blocks.flatMap((block) => {
    const name =
      block.matches("pre") && commands.get(block)?.length === 0 && codeIn(block).trim() !== ""
        ? fileNameOf(block)
        : undefined
    return name === undefined ? [] : [{ block, name: baseName(name) }]
  })
  const created = [...commands].flatMap(([block, own]) =>
    [...own.join("\n").matchAll(outputFile)].map(([, path = ""]) => ({ block, name: baseName(path), isCreated: true })),
  )
  const usedFiles = new Set([...commands.values()].flat().flatMap(pathsIn).map(baseName))
  const actions = new Map<Element, Action>()
  for (const [block, own] of commands) {
    if (block.closest("[data-run='off']")) continue
    const code = codeIn(block)
    // A manifest that a command creates must not be applied twice.
    const isUsedByCommand = named.some((each) => each.block === block && usedFiles.has(each.name))
    const isForReading =
      shell !== null && (isUsedByCommand || !namesObjects(code) || isPrintedObject(code, sentenceBefore(block)))
    if (own.length > 0)
      actions.set(block, {
        type: "block",
        commands: own,
        files: filesFor(own, block, [...named, ...created]),
        isInside: isForInnerShell(code, sentenceBefore(block)),
      })
    else if (isManifest(code) && !isForReading) actions.set(block, { type: "apply", manifest: code })
  }
  return actions
}

function commandsOf(block: Element): readonly string[] {
  const code = codeIn(block)
  if (!block.matches("pre")) return isInlineCommand(code) ? [code.trim().replaceAll(/\s*\n\s*/g, " ")] : []
  if (isManifest(code) || block.closest("[data-file]")) return []
  return commandsIn({ code, language: languageOf(block), isAnnouncedAsOutput: isAnnouncedAsOutput(block) })
}

/** A page may show several versions of a file. A command reads the last one before it, or else the first. */
function filesFor(commands: readonly string[], at: Element, named: readonly NamedBlock[]): RunBlock["files"] {
  const paths = commands.flatMap(pathsIn).filter((path) => !path.includes(":"))
  return Object.fromEntries(
    paths.flatMap((path) => {
      const versions = named
        .filter(({ name }) => name === baseName(path))
        .toSorted((a, b) => (precedes(a.block, b.block) ? -1 : 1))
      const version = versions.findLast(({ block }) => block === at || precedes(block, at)) ?? versions[0]
      return version && !version.isCreated ? [[path, codeIn(version.block).replace(/\n*$/, "\n")]] : []
    }),
  )
}
