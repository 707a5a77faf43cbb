import type { Block, CodeBlock, EditedFile, EditedObject, Step } from "./contract.ts"

/** The code blocks among these blocks, in reading order. */
export const codeIn = (blocks: readonly Block[]): readonly CodeBlock[] =>
  blocks.flatMap((block) => {
    if (block.type === "list") return codeIn(block.items.flat())
    if (block.type === "quote") return codeIn(block.blocks)
    return block.type === "code" ? [block] : []
  })

/** The code blocks of a step and of its hints. */
export const codeOf = (step: Step): readonly CodeBlock[] =>
  codeIn([...step.blocks, ...("hints" in step ? step.hints.flat() : [])])

/** The arguments by which kubectl finds the object that a task edits. */
export const targetOf = ({ object, namespace }: EditedObject): string =>
  namespace === undefined ? object : `${object} -n ${namespace}`

/** A file of a machine, as scp names it. */
export const remotePathOf = ({ host, path }: EditedFile): string => `${host}:${path}`
